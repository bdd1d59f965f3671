import{Ar as e,En as t,Tt as n,Xr as r,Zn as i,di as a,dt as o,nr as s,oi as c,pt as l,qr as u,vt as d}from"./shared.js";import{t as f}from"./contacts.js";import{i as p,n as m}from"./labels.js";import{V as h}from"./work.js";var g=20
,_=e=>Number.parseInt(e.slice(0,4),16)/65536
;async function v(e,t,n,r){let i=await n(e)
,a=[...i.contacts]
,o=!e&&_(i.cursor??`ffff`)*g>=1
;for(let e=1
;i.cursor&&e<40&&(o||a.length<t);e+=1)i=await n(i.cursor),a.push(...i.contacts);
return!e&&!i.cursor&&a.sort(r),{contacts:a,cursor:i.cursor}}
function y({cursors:e,next:r}){let{value:i}=e
;return t(`nav`,{class:`row list-pager`,"aria-label":h(`pages`),hidden:i.length===0&&!r,children:[t(`span`,{class:`soft grow`,children:h(`page`,{number:i.length+1})}),t(n,{small:!0,"aria-disabled":i.length===0,onClick:()=>e.value=i.slice(0,-1),children:h(`previous`)}),t(n,{small:!0,"aria-disabled":!r,onClick:()=>e.value=r?[...i,r]:i,children:h(`next`)})]})}
var b=250
,x=100
,S=50
,C=[`email`,`phone`,`customer`]
;function w({opened:n}){let i=r(``)
,a=i.value.trim().length>=2
;return t(`section`,{class:`sheet wide list-sheet`,"aria-label":e(`page.contacts`),children:[t(`header`,{children:[t(`h2`,{children:e(`page.contacts`)}),t(`label`,{class:`row contact-search`,children:[h(`contacts.search`),t(`input`,{type:`search`,class:`field`,dir:`auto`,maxLength:100,placeholder:h(`contacts.example`),onInput:({currentTarget:e})=>i.value=e.value})]})]}),a?t(T,{text:i.value,opened:n}):s.value?t(D,{opened:n}):t(O,{contacts:[],status:h(`contacts.type`),opened:n})]})}
function T({text:e,opened:n}){let{contacts:r,error:i,isDone:a}=f(e,n.value)
;if(i)return t(d,{text:i});let o=r.length
;return t(O,{contacts:r,status:h(a?o===0?`contacts.none`:o<S?`contacts.count`:`contacts.first`:`loading`,{count:o}),opened:n})}
var E=e=>e.attributes?.name??m(e)
;function D({opened:e}){let n=r([])
,s=n.value.at(-1)??``
,f=r([])
,p=c({isOpen:!1,closed:0}).current
;p.isOpen&&!e.value&&(p.closed+=1),p.isOpen=!!e.value;
let{data:m,problem:g}=l(()=>function(e){let{compare:t}=new Intl.Collator(u.peek(),{numeric:!0})
;return v(e,x,e=>i(`GET /v1/contacts/directory`,{query:{cursor:e,limit:b}}),(e,n)=>t(E(e),E(n)))}(s),s,p.closed)
;if(g.value)return t(d,{text:o(g.value)});let{value:_}=m
,S=_?.contacts.length??0
,C=!!(s||_?.cursor)
,w=C?0:Number(f.value.at(-1)??0)
,T=C?S:w+x
,[D,k]=C?[`contacts.paged`,`page.empty`]:[`contacts.count`,`contacts.empty`]
;return t(a,{children:[t(O,{contacts:_?.contacts.slice(w,T)??[],status:_?h(S?D:k,{count:S}):h(`loading`),opened:e},w),t(y,{cursors:C?n:f,next:T<S?String(T):_?.cursor})]})}
function O({contacts:e,status:n,opened:r}){return t(`div`,{class:`list-rows`,children:[t(`p`,{role:`status`,children:n}),e.length>0&&t(`table`,{class:`list-table`,children:[t(`thead`,{children:t(`tr`,{children:[t(`th`,{scope:`col`,class:`cell-customer`,children:p(`field.name`)}),C.map(e=>t(`th`,{scope:`col`,class:`cell-of-${e}`,children:p(`field.${e}`)},e))]})}),t(`tbody`,{children:e.map(e=>t(`tr`,{children:[t(`th`,{scope:`row`,class:`cell-customer`,children:t(`button`,{type:`button`,onClick:()=>r.value=e,children:t(`bdi`,{children:E(e)})})}),C.map(n=>t(`td`,{children:e.identifiers.find(e=>e.kind===n)?.value},n))]},e.contact_id))})]})]})}
export{w as Directory};