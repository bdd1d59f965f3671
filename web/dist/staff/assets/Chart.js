import{$r as e,En as t,Tt as n,ei as r,en as i,ni as a}from"./shared.js";import{T as o,a as s,b as c,i as l,n as u}from"./figures.js";import{i as d,n as f,t as p}from"./scales.js";function m({axis:e,controls:r,...d}){let{slots:f,series:p,title:m,target:h,kind:g}=d
,[_,v]=a(!1)
,[b,x]=a(-1)
,S=({name:e,isProvisional:t})=>t?`${e} (${o(`chart.provisional`)})`:e
,C=f[b]
,w=t(n,{small:!0,bare:!0,icon:i,"aria-pressed":_,onClick:()=>v(!_),children:o(`chart.table`)})
,T=()=>f.map((e,t)=>({key:String(t),name:S(e),cells:p.flatMap(({cells:e})=>e[t]??[])}))
;return t(l,{...d,note:C?S(C):d.note,controls:[r,w],children:_?t(`div`,{class:`chart`,children:t(u,{label:m,name:e,columns:p,rows:T()})}):t(`div`,{class:`chart`,children:[t(`ul`,{class:`legend`,children:[p.map(({key:e,title:n,definition:r,mark:i,color:a,cells:o})=>t(`li`,{class:`key-${i} ${a}`,children:[t(s,{definition:r,children:n}),` `,t(`b`,{children:o[b]?.text})]},e)),h!=null&&t(`li`,{class:`key-line target`,children:o(`target.is`,{target:c(h,g)})})]}),t(y,{...d,label:o(`chart.image`,{title:m}),onHover:x})]})})}
var h=184
,g={top:8,right:12,bottom:22,left:52}
,_=44
,v=12
;function y(n){let{slots:i,series:o,kind:s,target:l,strides:u,labelWidth:m=64,label:y,onHover:x}=n
,S=e(null)
,[C,w]=a(600)
;r(()=>{let e=new ResizeObserver(([e])=>e&&w(e.contentRect.width))
;return S.current&&e.observe(S.current),()=>e.disconnect()},[]);
let T=o.filter(({mark:e})=>e===`bar`)
,E=o.filter(({mark:e})=>e===`line`)
,D=(e,t)=>T.slice(0,t).reduce((t,{cells:n})=>t+(n[e]?.value??0),0)
,O=i.map((e,t)=>Math.max(D(t,T.length),...E.map(({cells:e})=>e[t]?.value??0)))
,k=d(Math.max(l??0,...O),s===`decimal`?`count`:s)
,[A,j,M]=[g.left,C-g.right,h-g.bottom]
,N=Math.max(0,j-A)/i.length
,P=Math.min(_,N*.72)
,F=e=>A+(e+.5)*N
,I=e=>M-e/(k.at(-1)??1)*(M-g.top)
,L=p(i.length,Math.floor((j-A)/m),u)
,R=({key:e,color:n,cells:r},i,a)=>{let o=I(D(a,i+1))
,s=I(D(a,i))-o
;return t(b,{href:r[a]?.href,children:t(`rect`,{class:n,x:F(a)-P/2,y:o,width:P,height:s})},e)}
,z=({key:e,color:n,cells:r})=>{let a=r.map(({value:e},t)=>e===null?null:[F(t),I(e)])
,o=e=>N>=v&&n!==`previous`||!(a[e-1]||a[e+1])
;return t(`g`,{class:`trace ${n}`,children:[t(`path`,{d:f(a)}),a.map((e,n)=>e&&o(n)&&t(`circle`,{class:`${r[n]?.heat} ${i[n]?.isProvisional?`provisional`:``}`,cx:e[0],cy:e[1],r:3},n))]},e)}
;return t(`div`,{ref:S,class:`plot`,role:`img`,"aria-label":y,onPointerLeave:()=>x(-1),children:t(`svg`,{width:C,height:h,"aria-hidden":`true`,children:[k.map(e=>t(`g`,{class:`grid`,children:[t(`path`,{d:`M${A} ${Math.round(I(e))+.5}H${j}`}),t(`text`,{x:A-6,y:I(e)+4,"text-anchor":`end`,children:c(e,s)})]},e)),i.map(({tick:e,isProvisional:n},r)=>t(`g`,{class:`slot ${n?`provisional`:``}`,onPointerEnter:()=>x(r),children:[t(b,{href:o[0]?.cells[r]?.href,children:t(`rect`,{class:`band`,x:F(r)-N/2,y:g.top,width:N,height:M-g.top})}),T.map((e,t)=>R(e,t,r)),r%L===0&&t(`text`,{x:F(r),y:179,"text-anchor":`middle`,children:e})]},r)),l!=null&&t(`g`,{class:`trace target`,children:t(`path`,{d:`M${A} ${I(l)}H${j}`})}),[...E].reverse().map(z)]})})}
function b({href:e,children:n}){return t(`g`,{class:e&&`opens`,onClick:()=>e&&location.assign(e),children:n})}
export{m as t};