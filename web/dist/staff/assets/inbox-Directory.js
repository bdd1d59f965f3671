import{Lr as e,Mr as t,Pn as n,Sr as r,Y as i,Z as a,kn as o,ln as s,lt as c,nr as l,nt as u,yr as d}from"./shared.js";import{t as f}from"./contacts.js";import{i as p,n as m}from"./labels.js";import{x as h}from"./work.js";var g=20
,_=e=>Number.parseInt(e.slice(0,4),16)/65536
;async function v(e,t,n,r){let i=await n(e)
,a=[...i.contacts]
,o=!e&&_(i.cursor??`ffff`)*g>=1
;for(let e=1
;i.cursor&&e<40&&(o||a.length<t);e+=1)i=await n(i.cursor),a.push(...i.contacts);
return!e&&!i.cursor&&a.sort(r),{contacts:a,cursor:i.cursor}}
function y({cursors:e,next:t}){let{value:n}=e
;return s(`nav`,{class:`row list-pager`,"aria-label":h(`pages`),hidden:n.length===0&&!t,children:[s(`span`,{class:`soft grow`,children:h(`page`,{number:n.length+1})}),s(c,{small:!0,"aria-disabled":n.length===0,onClick:()=>e.value=n.slice(0,-1),children:h(`previous`)}),s(c,{small:!0,"aria-disabled":!t,onClick:()=>e.value=t?[...n,t]:n,children:h(`next`)})]})}
var b=250
,x=100
,S=50
,C=[`email`,`phone`,`customer`]
;function w({opened:e}){let t=r(``)
,i=t.value.trim().length>=2
;return s(`section`,{class:`sheet wide list-sheet`,"aria-label":l(`page.contacts`),children:[s(`header`,{children:[s(`h2`,{children:l(`page.contacts`)}),s(`label`,{class:`row contact-search`,children:[h(`contacts.search`),s(`input`,{type:`search`,class:`field`,dir:`auto`,maxLength:100,placeholder:h(`contacts.example`),onInput:({currentTarget:e})=>t.value=e.value})]})]}),i?s(T,{text:t.value,opened:e}):n.value?s(D,{opened:e}):s(O,{contacts:[],status:h(`contacts.type`),opened:e})]})}
function T({text:e,opened:t}){let{contacts:n,error:r,isDone:i}=f(e,t.value)
;if(r)return s(u,{text:r});let a=n.length
;return s(O,{contacts:n,status:h(i?a===0?`contacts.none`:a<S?`contacts.count`:`contacts.first`:`loading`,{count:a}),opened:t})}
var E=e=>e.attributes?.name??m(e)
;function D({opened:n}){let c=r([])
,l=c.value.at(-1)??``
,f=r([])
,p=t({isOpen:!1,closed:0}).current
;p.isOpen&&!n.value&&(p.closed+=1),p.isOpen=!!n.value;
let{data:m,problem:g}=a(()=>function(e){let{compare:t}=new Intl.Collator(d.peek(),{numeric:!0})
;return v(e,x,e=>o(`GET /v1/contacts/directory`,{query:{cursor:e,limit:b}}),(e,n)=>t(E(e),E(n)))}(l),l,p.closed)
;if(g.value)return s(u,{text:i(g.value)});let{value:_}=m
,S=_?.contacts.length??0
,C=!!(l||_?.cursor)
,w=C?0:Number(f.value.at(-1)??0)
,T=C?S:w+x
,[D,k]=C?[`contacts.paged`,`page.empty`]:[`contacts.count`,`contacts.empty`]
;return s(e,{children:[s(O,{contacts:_?.contacts.slice(w,T)??[],status:_?h(S?D:k,{count:S}):h(`loading`),opened:n},w),s(y,{cursors:C?c:f,next:T<S?String(T):_?.cursor})]})}
function O({contacts:e,status:t,opened:n}){return s(`div`,{class:`list-rows`,children:[s(`p`,{role:`status`,children:t}),e.length>0&&s(`table`,{class:`list-table`,children:[s(`thead`,{children:s(`tr`,{children:[s(`th`,{scope:`col`,class:`cell-customer`,children:p(`field.name`)}),C.map(e=>s(`th`,{scope:`col`,class:`cell-of-${e}`,children:p(`field.${e}`)},e))]})}),s(`tbody`,{children:e.map(e=>s(`tr`,{children:[s(`th`,{scope:`row`,class:`cell-customer`,children:s(`button`,{type:`button`,onClick:()=>n.value=e,children:s(`bdi`,{children:E(e)})})}),C.map(t=>s(`td`,{children:e.identifiers.find(e=>e.kind===t)?.value},t))]},e.contact_id))})]})]})}
export{w as Directory};