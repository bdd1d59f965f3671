import{En as e,Tt as t,en as l,ii as d,oi as f,ri as c}from"./shared.js";import{D,S,a,n,o,r}from"./figures.js";import{i,n as p,t as m}from"./scales.js";function h({axis:d,controls:c,download:i,...p}){let{slots:m,series:h,title:g,target:_,kind:v}=p
,[y,x]=f(!1)
,[s,C]=f(-1)
,w=({name:e,isProvisional:t})=>t?`${e} (${D(`chart.provisional`)})`:e
,T=m[s]
,E=e(t,{small:!0,bare:!0,icon:l,"aria-pressed":y,onClick:()=>x(!y),children:D(`chart.table`)})
,u={label:g,name:d,columns:h,rows:m.map((e,t)=>({key:String(t),name:w(e),cells:h.flatMap(({cells:e})=>e[t]??[])})),download:i}
;return e(a,{...p,note:T?w(T):p.note,controls:[c,E],children:y?e(`div`,{class:`chart`,children:e(n,{...u})}):e(`div`,{class:`chart`,children:[e(r,{...u}),e(`ul`,{class:`legend`,children:[h.map(({key:t,title:l,definition:d,mark:f,color:c,cells:D})=>e(`li`,{class:`key-${f} ${c}`,children:[e(o,{definition:d,children:l}),` `,e(`b`,{children:D[s]?.text})]},t)),_!=null&&e(`li`,{class:`key-line target`,children:D(`target.is`,{target:S(_,v)})})]}),e(b,{...p,label:D(`chart.image`,{title:g}),onHover:C})]})})}
var g=184
,_={top:8,right:12,bottom:22,left:52}
,v=44
,y=12
;function b(t){let{slots:l,series:D,kind:a,target:n,strides:o,labelWidth:r=64,label:h,onHover:b}=t
,s=c(null)
,[C,w]=f(600)
;d(()=>{let e=new ResizeObserver(([e])=>e&&w(e.contentRect.width))
;return s.current&&e.observe(s.current),()=>e.disconnect()},[]);
let T=D.filter(({mark:e})=>e===`bar`)
,E=D.filter(({mark:e})=>e===`line`)
,u=(e,t)=>T.slice(0,t).reduce((t,{cells:l})=>t+(l[e]?.value??0),0)
,O=l.map((e,t)=>Math.max(u(t,T.length),...E.map(({cells:e})=>e[t]?.value??0)))
,k=i(Math.max(n??0,...O),a===`decimal`?`count`:a)
,[A,j,M]=[_.left,C-_.right,g-_.bottom]
,N=Math.max(0,j-A)/l.length
,P=Math.min(v,N*.72)
,F=e=>A+(e+.5)*N
,I=e=>M-e/(k.at(-1)??1)*(M-_.top)
,L=m(l.length,Math.floor((j-A)/r),o)
,R=({key:t,color:l,cells:d},f,c)=>{let D=I(u(c,f+1))
,S=I(u(c,f))-D
;return e(x,{href:d[c]?.href,children:e(`rect`,{class:l,x:F(c)-P/2,y:D,width:P,height:S})},t)}
,z=({key:t,color:d,cells:f})=>{let c=f.map(({value:e},t)=>e===null?null:[F(t),I(e)])
;return e(`g`,{class:`trace ${d}`,children:[e(`path`,{d:p(c)}),c.map((t,D)=>t&&(N>=y&&d!==`previous`||!(c[D-1]||c[D+1]))&&e(`circle`,{class:`${f[D]?.heat} ${l[D]?.isProvisional?`provisional`:``}`,cx:t[0],cy:t[1],r:3},D))]},t)}
;return e(`div`,{ref:s,class:`plot`,role:`img`,"aria-label":h,onPointerLeave:()=>b(-1),children:e(`svg`,{width:C,height:g,"aria-hidden":`true`,children:[k.map(t=>e(`g`,{class:`grid`,children:[e(`path`,{d:`M${A} ${Math.round(I(t))+.5}H${j}`}),e(`text`,{x:A-6,y:I(t)+4,"text-anchor":`end`,children:S(t,a)})]},t)),l.map(({tick:t,isProvisional:l},d)=>e(`g`,{class:`slot ${l?`provisional`:``}`,onPointerEnter:()=>b(d),children:[e(x,{href:D[0]?.cells[d]?.href,children:e(`rect`,{class:`band`,x:F(d)-N/2,y:_.top,width:N,height:M-_.top})}),T.map((e,t)=>R(e,t,d)),d%L===0&&e(`text`,{x:F(d),y:179,"text-anchor":`middle`,children:t})]},d)),n!=null&&e(`g`,{class:`trace target`,children:e(`path`,{d:`M${A} ${I(n)}H${j}`})}),[...E].reverse().map(z)]})})}
function x({href:t,children:l}){return e(`g`,{class:t&&`opens`,onClick:()=>t&&location.assign(t),children:l})}
export{h as t};