import{Gr as e,Gt as t,Hr as n,Ur as r,gn as i,gt as a}from"./shared.js";import{D as o,S as s,a as c,i as l,n as u}from"./figures.js";import{i as d,n as f,t as p}from"./scales.js";function m({axis:n,controls:r,...d}){let{slots:f,series:p,title:m,target:h,kind:g}=d
,[_,v]=e(!1)
,[b,x]=e(-1)
,S=({name:e,isProvisional:t})=>t?`${e} (${o(`chart.provisional`)})`:e
,C=f[b]
,w=i(a,{small:!0,bare:!0,icon:t,"aria-pressed":_,onClick:()=>v(!_),children:o(`chart.table`)})
,T=()=>f.map((e,t)=>({key:String(t),name:S(e),cells:p.flatMap(({cells:e})=>e[t]??[])}))
;return i(l,{...d,note:C?S(C):d.note,controls:[r,w],children:_?i(`div`,{class:`chart`,children:i(u,{label:m,name:n,columns:p,rows:T()})}):i(`div`,{class:`chart`,children:[i(`ul`,{class:`legend`,children:[p.map(({key:e,title:t,definition:n,mark:r,color:a,cells:o})=>i(`li`,{class:`key-${r} ${a}`,children:[i(c,{definition:n,children:t}),` `,i(`b`,{children:o[b]?.text})]},e)),h!=null&&i(`li`,{class:`key-line target`,children:o(`target.is`,{target:s(h,g)})})]}),i(y,{...d,label:o(`chart.image`,{title:m}),onHover:x})]})})}
var h=184
,g={top:8,right:12,bottom:22,left:52}
,_=44
,v=12
;function y(t){let{slots:a,series:o,kind:c,target:l,strides:u,labelWidth:m=64,label:y,onHover:x}=t
,S=n(null)
,[C,w]=e(600)
;r(()=>{let e=new ResizeObserver(([e])=>e&&w(e.contentRect.width))
;return S.current&&e.observe(S.current),()=>e.disconnect()},[]);
let T=o.filter(({mark:e})=>e===`bar`)
,E=o.filter(({mark:e})=>e===`line`)
,D=(e,t)=>T.slice(0,t).reduce((t,{cells:n})=>t+(n[e]?.value??0),0)
,O=a.map((e,t)=>Math.max(D(t,T.length),...E.map(({cells:e})=>e[t]?.value??0)))
,k=d(Math.max(l??0,...O),c===`decimal`?`count`:c)
,[A,j,M]=[g.left,C-g.right,h-g.bottom]
,N=Math.max(0,j-A)/a.length
,P=Math.min(_,N*.72)
,F=e=>A+(e+.5)*N
,I=e=>M-e/(k.at(-1)??1)*(M-g.top)
,L=p(a.length,Math.floor((j-A)/m),u)
,R=({key:e,color:t,cells:n},r,a)=>{let o=I(D(a,r+1))
,s=I(D(a,r))-o
;return i(b,{href:n[a]?.href,children:i(`rect`,{class:t,x:F(a)-P/2,y:o,width:P,height:s})},e)}
,z=({key:e,color:t,cells:n})=>{let r=n.map(({value:e},t)=>e===null?null:[F(t),I(e)])
,o=e=>N>=v&&t!==`previous`||!(r[e-1]||r[e+1])
;return i(`g`,{class:`trace ${t}`,children:[i(`path`,{d:f(r)}),r.map((e,t)=>e&&o(t)&&i(`circle`,{class:`${n[t]?.heat} ${a[t]?.isProvisional?`provisional`:``}`,cx:e[0],cy:e[1],r:3},t))]},e)}
;return i(`div`,{ref:S,class:`plot`,role:`img`,"aria-label":y,onPointerLeave:()=>x(-1),children:i(`svg`,{width:C,height:h,"aria-hidden":`true`,children:[k.map(e=>i(`g`,{class:`grid`,children:[i(`path`,{d:`M${A} ${Math.round(I(e))+.5}H${j}`}),i(`text`,{x:A-6,y:I(e)+4,"text-anchor":`end`,children:s(e,c)})]},e)),a.map(({tick:e,isProvisional:t},n)=>i(`g`,{class:`slot ${t?`provisional`:``}`,onPointerEnter:()=>x(n),children:[i(b,{href:o[0]?.cells[n]?.href,children:i(`rect`,{class:`band`,x:F(n)-N/2,y:g.top,width:N,height:M-g.top})}),T.map((e,t)=>R(e,t,n)),n%L===0&&i(`text`,{x:F(n),y:179,"text-anchor":`middle`,children:e})]},n)),l!=null&&i(`g`,{class:`trace target`,children:i(`path`,{d:`M${A} ${I(l)}H${j}`})}),[...E].reverse().map(z)]})})}
function b({href:e,children:t}){return i(`g`,{class:e&&`opens`,onClick:()=>e&&location.assign(e),children:t})}
export{m as t};