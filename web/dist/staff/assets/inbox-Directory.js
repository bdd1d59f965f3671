import{$r as e,Br as t,Cr as n,En as r,Tt as i,Ur as a,Xn as o,dt as s,ii as c,pt as l,tr as u,vt as d}from"./shared.js";import{t as f}from"./contacts.js";import{i as p,n as m}from"./labels.js";import{C as h}from"./work.js";var g=20
,_=e=>Number.parseInt(e.slice(0,4),16)/65536
;async function v(e,t,n,r){let i=await n(e)
,a=[...i.contacts]
,o=!e&&_(i.cursor??`ffff`)*g>=1
;for(let e=1
;i.cursor&&e<40&&(o||a.length<t);e+=1)i=await n(i.cursor),a.push(...i.contacts);
return!e&&!i.cursor&&a.sort(r),{contacts:a,cursor:i.cursor}}
function y({cursors:e,next:t}){let{value:n}=e
;return r(`nav`,{class:`row list-pager`,"aria-label":h(`pages`),hidden:n.length===0&&!t,children:[r(`span`,{class:`soft grow`,children:h(`page`,{number:n.length+1})}),r(i,{small:!0,"aria-disabled":n.length===0,onClick:()=>e.value=n.slice(0,-1),children:h(`previous`)}),r(i,{small:!0,"aria-disabled":!t,onClick:()=>e.value=t?[...n,t]:n,children:h(`next`)})]})}
var b=250
,x=100
,S=50
,C=[`email`,`phone`,`customer`]
;function w({opened:e}){let t=a(``)
,i=t.value.trim().length>=2
;return r(`section`,{class:`sheet wide list-sheet`,"aria-label":n(`page.contacts`),children:[r(`header`,{children:[r(`h2`,{children:n(`page.contacts`)}),r(`label`,{class:`row contact-search`,children:[h(`contacts.search`),r(`input`,{type:`search`,class:`field`,dir:`auto`,maxLength:100,placeholder:h(`contacts.example`),onInput:({currentTarget:e})=>t.value=e.value})]})]}),i?r(T,{text:t.value,opened:e}):u.value?r(D,{opened:e}):r(O,{contacts:[],status:h(`contacts.type`),opened:e})]})}
function T({text:e,opened:t}){let{contacts:n,error:i,isDone:a}=f(e,t.value)
;if(i)return r(d,{text:i});let o=n.length
;return r(O,{contacts:n,status:h(a?o===0?`contacts.none`:o<S?`contacts.count`:`contacts.first`:`loading`,{count:o}),opened:t})}
var E=e=>e.attributes?.name??m(e)
;function D({opened:n}){let i=a([])
,u=i.value.at(-1)??``
,f=a([])
,p=e({isOpen:!1,closed:0}).current
;p.isOpen&&!n.value&&(p.closed+=1),p.isOpen=!!n.value;
let{data:m,problem:g}=l(()=>function(e){let{compare:n}=new Intl.Collator(t.peek(),{numeric:!0})
;return v(e,x,e=>o(`GET /v1/contacts/directory`,{query:{cursor:e,limit:b}}),(e,t)=>n(E(e),E(t)))}(u),u,p.closed)
;if(g.value)return r(d,{text:s(g.value)});let{value:_}=m
,S=_?.contacts.length??0
,C=!!(u||_?.cursor)
,w=C?0:Number(f.value.at(-1)??0)
,T=C?S:w+x
,[D,k]=C?[`contacts.paged`,`page.empty`]:[`contacts.count`,`contacts.empty`]
;return r(c,{children:[r(O,{contacts:_?.contacts.slice(w,T)??[],status:_?h(S?D:k,{count:S}):h(`loading`),opened:n},w),r(y,{cursors:C?i:f,next:T<S?String(T):_?.cursor})]})}
function O({contacts:e,status:t,opened:n}){return r(`div`,{class:`list-rows`,children:[r(`p`,{role:`status`,children:t}),e.length>0&&r(`table`,{class:`list-table`,children:[r(`thead`,{children:r(`tr`,{children:[r(`th`,{scope:`col`,class:`cell-customer`,children:p(`field.name`)}),C.map(e=>r(`th`,{scope:`col`,class:`cell-of-${e}`,children:p(`field.${e}`)},e))]})}),r(`tbody`,{children:e.map(e=>r(`tr`,{children:[r(`th`,{scope:`row`,class:`cell-customer`,children:r(`button`,{type:`button`,onClick:()=>n.value=e,children:r(`bdi`,{children:E(e)})})}),C.map(t=>r(`td`,{children:e.identifiers.find(e=>e.kind===t)?.value},t))]},e.contact_id))})]})]})}
export{w as Directory};