import{En as e,Kr as t,Tt as n,Xn as r,Yr as i,ai as a,dt as o,kr as s,pt as c,tr as l,ui as u,vt as d}from"./shared.js";import{t as f}from"./contacts.js";import{i as p,n as m}from"./labels.js";import{V as h}from"./work.js";var g=20
,_=e=>Number.parseInt(e.slice(0,4),16)/65536
;async function v(e,t,n,r){let i=await n(e)
,a=[...i.contacts]
,o=!e&&_(i.cursor??`ffff`)*g>=1
;for(let e=1
;i.cursor&&e<40&&(o||a.length<t);e+=1)i=await n(i.cursor),a.push(...i.contacts);
return!e&&!i.cursor&&a.sort(r),{contacts:a,cursor:i.cursor}}
function y({cursors:t,next:r}){let{value:i}=t
;return e(`nav`,{class:`row list-pager`,"aria-label":h(`pages`),hidden:i.length===0&&!r,children:[e(`span`,{class:`soft grow`,children:h(`page`,{number:i.length+1})}),e(n,{small:!0,"aria-disabled":i.length===0,onClick:()=>t.value=i.slice(0,-1),children:h(`previous`)}),e(n,{small:!0,"aria-disabled":!r,onClick:()=>t.value=r?[...i,r]:i,children:h(`next`)})]})}
var b=250
,x=100
,S=50
,C=[`email`,`phone`,`customer`]
;function w({opened:t}){let n=i(``)
,r=n.value.trim().length>=2
;return e(`section`,{class:`sheet wide list-sheet`,"aria-label":s(`page.contacts`),children:[e(`header`,{children:[e(`h2`,{children:s(`page.contacts`)}),e(`label`,{class:`row contact-search`,children:[h(`contacts.search`),e(`input`,{type:`search`,class:`field`,dir:`auto`,maxLength:100,placeholder:h(`contacts.example`),onInput:({currentTarget:e})=>n.value=e.value})]})]}),r?e(T,{text:n.value,opened:t}):l.value?e(D,{opened:t}):e(O,{contacts:[],status:h(`contacts.type`),opened:t})]})}
function T({text:t,opened:n}){let{contacts:r,error:i,isDone:a}=f(t,n.value)
;if(i)return e(d,{text:i});let o=r.length
;return e(O,{contacts:r,status:h(a?o===0?`contacts.none`:o<S?`contacts.count`:`contacts.first`:`loading`,{count:o}),opened:n})}
var E=e=>e.attributes?.name??m(e)
;function D({opened:n}){let s=i([])
,l=s.value.at(-1)??``
,f=i([])
,p=a({isOpen:!1,closed:0}).current
;p.isOpen&&!n.value&&(p.closed+=1),p.isOpen=!!n.value;
let{data:m,problem:g}=c(()=>function(e){let{compare:n}=new Intl.Collator(t.peek(),{numeric:!0})
;return v(e,x,e=>r(`GET /v1/contacts/directory`,{query:{cursor:e,limit:b}}),(e,t)=>n(E(e),E(t)))}(l),l,p.closed)
;if(g.value)return e(d,{text:o(g.value)});let{value:_}=m
,S=_?.contacts.length??0
,C=!!(l||_?.cursor)
,w=C?0:Number(f.value.at(-1)??0)
,T=C?S:w+x
,[D,k]=C?[`contacts.paged`,`page.empty`]:[`contacts.count`,`contacts.empty`]
;return e(u,{children:[e(O,{contacts:_?.contacts.slice(w,T)??[],status:_?h(S?D:k,{count:S}):h(`loading`),opened:n},w),e(y,{cursors:C?s:f,next:T<S?String(T):_?.cursor})]})}
function O({contacts:t,status:n,opened:r}){return e(`div`,{class:`list-rows`,children:[e(`p`,{role:`status`,children:n}),t.length>0&&e(`table`,{class:`list-table`,children:[e(`thead`,{children:e(`tr`,{children:[e(`th`,{scope:`col`,class:`cell-customer`,children:p(`field.name`)}),C.map(t=>e(`th`,{scope:`col`,class:`cell-of-${t}`,children:p(`field.${t}`)},t))]})}),e(`tbody`,{children:t.map(t=>e(`tr`,{children:[e(`th`,{scope:`row`,class:`cell-customer`,children:e(`button`,{type:`button`,onClick:()=>r.value=t,children:e(`bdi`,{children:E(t)})})}),C.map(n=>e(`td`,{children:t.identifiers.find(e=>e.kind===n)?.value},n))]},t.contact_id))})]})]})}
export{w as Directory};