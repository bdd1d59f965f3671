import{En as e,Tt as t,en as n,ii as r,oi as i,ri as a}from"./shared.js";import{D as o,S as s,a as c,n as l,o as u,r as d}from"./figures.js";import{i as f,n as p,t as m}from"./scales.js";function h({axis:r,controls:a,download:f,...p}){let{slots:m,series:h,title:g,target:_,kind:v}=p
,[y,x]=i(!1)
,[S,C]=i(-1)
,w=({name:e,isProvisional:t})=>t?`${e} (${o(`chart.provisional`)})`:e
,T=m[S]
,E=e(t,{small:!0,bare:!0,icon:n,"aria-pressed":y,onClick:()=>x(!y),children:o(`chart.table`)})
,D={label:g,name:r,columns:h,rows:m.map((e,t)=>({key:String(t),name:w(e),cells:h.flatMap(({cells:e})=>e[t]??[])})),download:f}
;return e(c,{...p,note:T?w(T):p.note,controls:[a,E],children:y?e(`div`,{class:`chart`,children:e(l,{...D})}):e(`div`,{class:`chart`,children:[e(d,{...D}),e(`ul`,{class:`legend`,children:[h.map(({key:t,title:n,definition:r,mark:i,color:a,cells:o})=>e(`li`,{class:`key-${i} ${a}`,children:[e(u,{definition:r,children:n}),` `,e(`b`,{children:o[S]?.text})]},t)),_!=null&&e(`li`,{class:`key-line target`,children:o(`target.is`,{target:s(_,v)})})]}),e(b,{...p,label:o(`chart.image`,{title:g}),onHover:C})]})})}
var g=184
,_={top:8,right:12,bottom:22,left:52}
,v=44
,y=12
;function b(t){let{slots:n,series:o,kind:c,target:l,strides:u,labelWidth:d=64,label:h,onHover:b}=t
,S=a(null)
,[C,w]=i(600)
;r(()=>{let e=new ResizeObserver(([e])=>e&&w(e.contentRect.width))
;return S.current&&e.observe(S.current),()=>e.disconnect()},[]);
let T=o.filter(({mark:e})=>e===`bar`)
,E=o.filter(({mark:e})=>e===`line`)
,D=(e,t)=>T.slice(0,t).reduce((t,{cells:n})=>t+(n[e]?.value??0),0)
,O=n.map((e,t)=>Math.max(D(t,T.length),...E.map(({cells:e})=>e[t]?.value??0)))
,k=f(Math.max(l??0,...O),c===`decimal`?`count`:c)
,[A,j,M]=[_.left,C-_.right,g-_.bottom]
,N=Math.max(0,j-A)/n.length
,P=Math.min(v,N*.72)
,F=e=>A+(e+.5)*N
,I=e=>M-e/(k.at(-1)??1)*(M-_.top)
,L=m(n.length,Math.floor((j-A)/d),u)
,R=({key:t,color:n,cells:r},i,a)=>{let o=I(D(a,i+1))
,s=I(D(a,i))-o
;return e(x,{href:r[a]?.href,children:e(`rect`,{class:n,x:F(a)-P/2,y:o,width:P,height:s})},t)}
,z=({key:t,color:r,cells:i})=>{let a=i.map(({value:e},t)=>e===null?null:[F(t),I(e)])
,o=e=>N>=y&&r!==`previous`||!(a[e-1]||a[e+1])
;return e(`g`,{class:`trace ${r}`,children:[e(`path`,{d:p(a)}),a.map((t,r)=>t&&o(r)&&e(`circle`,{class:`${i[r]?.heat} ${n[r]?.isProvisional?`provisional`:``}`,cx:t[0],cy:t[1],r:3},r))]},t)}
;return e(`div`,{ref:S,class:`plot`,role:`img`,"aria-label":h,onPointerLeave:()=>b(-1),children:e(`svg`,{width:C,height:g,"aria-hidden":`true`,children:[k.map(t=>e(`g`,{class:`grid`,children:[e(`path`,{d:`M${A} ${Math.round(I(t))+.5}H${j}`}),e(`text`,{x:A-6,y:I(t)+4,"text-anchor":`end`,children:s(t,c)})]},t)),n.map(({tick:t,isProvisional:n},r)=>e(`g`,{class:`slot ${n?`provisional`:``}`,onPointerEnter:()=>b(r),children:[e(x,{href:o[0]?.cells[r]?.href,children:e(`rect`,{class:`band`,x:F(r)-N/2,y:_.top,width:N,height:M-_.top})}),T.map((e,t)=>R(e,t,r)),r%L===0&&e(`text`,{x:F(r),y:179,"text-anchor":`middle`,children:t})]},r)),l!=null&&e(`g`,{class:`trace target`,children:e(`path`,{d:`M${A} ${I(l)}H${j}`})}),[...E].reverse().map(z)]})})}
function x({href:t,children:n}){return e(`g`,{class:t&&`opens`,onClick:()=>t&&location.assign(t),children:n})}
export{h as t};