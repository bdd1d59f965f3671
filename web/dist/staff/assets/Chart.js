import{$r as e,Xr as t,Zr as l,qt as d,vt as f,yn as a}from"./shared.js";import{D,S,a as c,n,o,r}from"./figures.js";import{i,n as p,t as m}from"./scales.js";function h({axis:t,controls:l,download:i,...p}){let{slots:m,series:h,title:g,target:_,kind:v}=p
,[y,x]=e(!1)
,[s,C]=e(-1)
,w=({name:e,isProvisional:t})=>t?`${e} (${D(`chart.provisional`)})`:e
,T=m[s]
,E=a(f,{small:!0,bare:!0,icon:d,"aria-pressed":y,onClick:()=>x(!y),children:D(`chart.table`)})
,u={label:g,name:t,columns:h,rows:m.map((e,t)=>({key:String(t),name:w(e),cells:h.flatMap(({cells:e})=>e[t]??[])})),download:i}
;return a(c,{...p,note:T?w(T):p.note,controls:[l,E],children:y?a(`div`,{class:`chart`,children:a(n,{...u})}):a(`div`,{class:`chart`,children:[a(r,{...u}),a(`ul`,{class:`legend`,children:[h.map(({key:e,title:t,definition:l,mark:d,color:f,cells:D})=>a(`li`,{class:`key-${d} ${f}`,children:[a(o,{definition:l,children:t}),` `,a(`b`,{children:D[s]?.text})]},e)),_!=null&&a(`li`,{class:`key-line target`,children:D(`target.is`,{target:S(_,v)})})]}),a(b,{...p,label:D(`chart.image`,{title:g}),onHover:C})]})})}
var g=184
,_={top:8,right:12,bottom:22,left:52}
,v=44
,y=12
;function b(d){let{slots:f,series:D,kind:c,target:n,strides:o,labelWidth:r=64,label:h,onHover:b}=d
,s=t(null)
,[C,w]=e(600)
;l(()=>{let e=new ResizeObserver(([e])=>e&&w(e.contentRect.width))
;return s.current&&e.observe(s.current),()=>e.disconnect()},[]);
let T=D.filter(({mark:e})=>e===`bar`)
,E=D.filter(({mark:e})=>e===`line`)
,u=(e,t)=>T.slice(0,t).reduce((t,{cells:l})=>t+(l[e]?.value??0),0)
,O=f.map((e,t)=>Math.max(u(t,T.length),...E.map(({cells:e})=>e[t]?.value??0)))
,k=i(Math.max(n??0,...O),c===`decimal`?`count`:c)
,[A,j,M]=[_.left,C-_.right,g-_.bottom]
,N=Math.max(0,j-A)/f.length
,P=Math.min(v,N*.72)
,F=e=>A+(e+.5)*N
,I=e=>M-e/(k.at(-1)??1)*(M-_.top)
,L=m(f.length,Math.floor((j-A)/r),o)
,R=({key:e,color:t,cells:l},d,f)=>{let D=I(u(f,d+1))
,S=I(u(f,d))-D
;return a(x,{href:l[f]?.href,children:a(`rect`,{class:t,x:F(f)-P/2,y:D,width:P,height:S})},e)}
,z=({key:e,color:t,cells:l})=>{let d=l.map(({value:e},t)=>e===null?null:[F(t),I(e)])
;return a(`g`,{class:`trace ${t}`,children:[a(`path`,{d:p(d)}),d.map((e,D)=>e&&(N>=y&&t!==`previous`||!(d[D-1]||d[D+1]))&&a(`circle`,{class:`${l[D]?.heat} ${f[D]?.isProvisional?`provisional`:``}`,cx:e[0],cy:e[1],r:3},D))]},e)}
;return a(`div`,{ref:s,class:`plot`,role:`img`,"aria-label":h,onPointerLeave:()=>b(-1),children:a(`svg`,{width:C,height:g,"aria-hidden":`true`,children:[k.map(e=>a(`g`,{class:`grid`,children:[a(`path`,{d:`M${A} ${Math.round(I(e))+.5}H${j}`}),a(`text`,{x:A-6,y:I(e)+4,"text-anchor":`end`,children:S(e,c)})]},e)),f.map(({tick:e,isProvisional:t},l)=>a(`g`,{class:`slot ${t?`provisional`:``}`,onPointerEnter:()=>b(l),children:[a(x,{href:D[0]?.cells[l]?.href,children:a(`rect`,{class:`band`,x:F(l)-N/2,y:_.top,width:N,height:M-_.top})}),T.map((e,t)=>R(e,t,l)),l%L===0&&a(`text`,{x:F(l),y:179,"text-anchor":`middle`,children:e})]},l)),n!=null&&a(`g`,{class:`trace target`,children:a(`path`,{d:`M${A} ${I(n)}H${j}`})}),[...E].reverse().map(z)]})})}
function x({href:e,children:t}){return a(`g`,{class:e&&`opens`,onClick:()=>e&&location.assign(e),children:t})}
export{h as t};