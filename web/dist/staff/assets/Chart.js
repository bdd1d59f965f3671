import{En as e,Tt as t,en as n,li as r,oi as i,si as a}from"./shared.js";import{E as o,a as s,i as c,n as l,x as u}from"./figures.js";import{i as d,n as f,t as p}from"./scales.js";function m({axis:i,controls:a,...d}){let{slots:f,series:p,title:m,target:h,kind:g}=d
,[_,v]=r(!1)
,[b,x]=r(-1)
,S=({name:e,isProvisional:t})=>t?`${e} (${o(`chart.provisional`)})`:e
,C=f[b]
,w=e(t,{small:!0,bare:!0,icon:n,"aria-pressed":_,onClick:()=>v(!_),children:o(`chart.table`)})
,T=()=>f.map((e,t)=>({key:String(t),name:S(e),cells:p.flatMap(({cells:e})=>e[t]??[])}))
;return e(c,{...d,note:C?S(C):d.note,controls:[a,w],children:_?e(`div`,{class:`chart`,children:e(l,{label:m,name:i,columns:p,rows:T()})}):e(`div`,{class:`chart`,children:[e(`ul`,{class:`legend`,children:[p.map(({key:t,title:n,definition:r,mark:i,color:a,cells:o})=>e(`li`,{class:`key-${i} ${a}`,children:[e(s,{definition:r,children:n}),` `,e(`b`,{children:o[b]?.text})]},t)),h!=null&&e(`li`,{class:`key-line target`,children:o(`target.is`,{target:u(h,g)})})]}),e(y,{...d,label:o(`chart.image`,{title:m}),onHover:x})]})})}
var h=184
,g={top:8,right:12,bottom:22,left:52}
,_=44
,v=12
;function y(t){let{slots:n,series:o,kind:s,target:c,strides:l,labelWidth:m=64,label:y,onHover:x}=t
,S=i(null)
,[C,w]=r(600)
;a(()=>{let e=new ResizeObserver(([e])=>e&&w(e.contentRect.width))
;return S.current&&e.observe(S.current),()=>e.disconnect()},[]);
let T=o.filter(({mark:e})=>e===`bar`)
,E=o.filter(({mark:e})=>e===`line`)
,D=(e,t)=>T.slice(0,t).reduce((t,{cells:n})=>t+(n[e]?.value??0),0)
,O=n.map((e,t)=>Math.max(D(t,T.length),...E.map(({cells:e})=>e[t]?.value??0)))
,k=d(Math.max(c??0,...O),s===`decimal`?`count`:s)
,[A,j,M]=[g.left,C-g.right,h-g.bottom]
,N=Math.max(0,j-A)/n.length
,P=Math.min(_,N*.72)
,F=e=>A+(e+.5)*N
,I=e=>M-e/(k.at(-1)??1)*(M-g.top)
,L=p(n.length,Math.floor((j-A)/m),l)
,R=({key:t,color:n,cells:r},i,a)=>{let o=I(D(a,i+1))
,s=I(D(a,i))-o
;return e(b,{href:r[a]?.href,children:e(`rect`,{class:n,x:F(a)-P/2,y:o,width:P,height:s})},t)}
,z=({key:t,color:r,cells:i})=>{let a=i.map(({value:e},t)=>e===null?null:[F(t),I(e)])
,o=e=>N>=v&&r!==`previous`||!(a[e-1]||a[e+1])
;return e(`g`,{class:`trace ${r}`,children:[e(`path`,{d:f(a)}),a.map((t,r)=>t&&o(r)&&e(`circle`,{class:`${i[r]?.heat} ${n[r]?.isProvisional?`provisional`:``}`,cx:t[0],cy:t[1],r:3},r))]},t)}
;return e(`div`,{ref:S,class:`plot`,role:`img`,"aria-label":y,onPointerLeave:()=>x(-1),children:e(`svg`,{width:C,height:h,"aria-hidden":`true`,children:[k.map(t=>e(`g`,{class:`grid`,children:[e(`path`,{d:`M${A} ${Math.round(I(t))+.5}H${j}`}),e(`text`,{x:A-6,y:I(t)+4,"text-anchor":`end`,children:u(t,s)})]},t)),n.map(({tick:t,isProvisional:n},r)=>e(`g`,{class:`slot ${n?`provisional`:``}`,onPointerEnter:()=>x(r),children:[e(b,{href:o[0]?.cells[r]?.href,children:e(`rect`,{class:`band`,x:F(r)-N/2,y:g.top,width:N,height:M-g.top})}),T.map((e,t)=>R(e,t,r)),r%L===0&&e(`text`,{x:F(r),y:179,"text-anchor":`middle`,children:t})]},r)),c!=null&&e(`g`,{class:`trace target`,children:e(`path`,{d:`M${A} ${I(c)}H${j}`})}),[...E].reverse().map(z)]})})}
function b({href:t,children:n}){return e(`g`,{class:t&&`opens`,onClick:()=>t&&location.assign(t),children:n})}
export{m as t};