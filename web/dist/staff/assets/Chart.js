import{Ct as e,Qr as t,Qt as n,Zr as r,ei as i,wn as a}from"./shared.js";import{T as o,a as s,b as c,i as l,n as u}from"./figures.js";import{i as d,n as f,t as p}from"./scales.js";function m({axis:t,controls:r,...d}){let{slots:f,series:p,title:m,target:h,kind:g}=d
,[_,v]=i(!1)
,[b,x]=i(-1)
,S=({name:e,isProvisional:t})=>t?`${e} (${o(`chart.provisional`)})`:e
,C=f[b]
,w=a(e,{small:!0,bare:!0,icon:n,"aria-pressed":_,onClick:()=>v(!_),children:o(`chart.table`)})
,T=()=>f.map((e,t)=>({key:String(t),name:S(e),cells:p.flatMap(({cells:e})=>e[t]??[])}))
;return a(l,{...d,note:C?S(C):d.note,controls:[r,w],children:_?a(`div`,{class:`chart`,children:a(u,{label:m,name:t,columns:p,rows:T()})}):a(`div`,{class:`chart`,children:[a(`ul`,{class:`legend`,children:[p.map(({key:e,title:t,definition:n,mark:r,color:i,cells:o})=>a(`li`,{class:`key-${r} ${i}`,children:[a(s,{definition:n,children:t}),` `,a(`b`,{children:o[b]?.text})]},e)),h!=null&&a(`li`,{class:`key-line target`,children:o(`target.is`,{target:c(h,g)})})]}),a(y,{...d,label:o(`chart.image`,{title:m}),onHover:x})]})})}
var h=184
,g={top:8,right:12,bottom:22,left:52}
,_=44
,v=12
;function y(e){let{slots:n,series:o,kind:s,target:l,strides:u,labelWidth:m=64,label:y,onHover:x}=e
,S=r(null)
,[C,w]=i(600)
;t(()=>{let e=new ResizeObserver(([e])=>e&&w(e.contentRect.width))
;return S.current&&e.observe(S.current),()=>e.disconnect()},[]);
let T=o.filter(({mark:e})=>e===`bar`)
,E=o.filter(({mark:e})=>e===`line`)
,D=(e,t)=>T.slice(0,t).reduce((t,{cells:n})=>t+(n[e]?.value??0),0)
,O=n.map((e,t)=>Math.max(D(t,T.length),...E.map(({cells:e})=>e[t]?.value??0)))
,k=d(Math.max(l??0,...O),s===`decimal`?`count`:s)
,[A,j,M]=[g.left,C-g.right,h-g.bottom]
,N=Math.max(0,j-A)/n.length
,P=Math.min(_,N*.72)
,F=e=>A+(e+.5)*N
,I=e=>M-e/(k.at(-1)??1)*(M-g.top)
,L=p(n.length,Math.floor((j-A)/m),u)
,R=({key:e,color:t,cells:n},r,i)=>{let o=I(D(i,r+1))
,s=I(D(i,r))-o
;return a(b,{href:n[i]?.href,children:a(`rect`,{class:t,x:F(i)-P/2,y:o,width:P,height:s})},e)}
,z=({key:e,color:t,cells:r})=>{let i=r.map(({value:e},t)=>e===null?null:[F(t),I(e)])
,o=e=>N>=v&&t!==`previous`||!(i[e-1]||i[e+1])
;return a(`g`,{class:`trace ${t}`,children:[a(`path`,{d:f(i)}),i.map((e,t)=>e&&o(t)&&a(`circle`,{class:`${r[t]?.heat} ${n[t]?.isProvisional?`provisional`:``}`,cx:e[0],cy:e[1],r:3},t))]},e)}
;return a(`div`,{ref:S,class:`plot`,role:`img`,"aria-label":y,onPointerLeave:()=>x(-1),children:a(`svg`,{width:C,height:h,"aria-hidden":`true`,children:[k.map(e=>a(`g`,{class:`grid`,children:[a(`path`,{d:`M${A} ${Math.round(I(e))+.5}H${j}`}),a(`text`,{x:A-6,y:I(e)+4,"text-anchor":`end`,children:c(e,s)})]},e)),n.map(({tick:e,isProvisional:t},n)=>a(`g`,{class:`slot ${t?`provisional`:``}`,onPointerEnter:()=>x(n),children:[a(b,{href:o[0]?.cells[n]?.href,children:a(`rect`,{class:`band`,x:F(n)-N/2,y:g.top,width:N,height:M-g.top})}),T.map((e,t)=>R(e,t,n)),n%L===0&&a(`text`,{x:F(n),y:179,"text-anchor":`middle`,children:e})]},n)),l!=null&&a(`g`,{class:`trace target`,children:a(`path`,{d:`M${A} ${I(l)}H${j}`})}),[...E].reverse().map(z)]})})}
function b({href:e,children:t}){return a(`g`,{class:e&&`opens`,onClick:()=>e&&location.assign(e),children:t})}
export{m as t};