import{$n as e,Dr as t,En as n,Jn as r,Tt as p,Wr as a,ci as o,dt as s,pt as c,qr as l,ri as u,vt as d}from"./shared.js";import{t as f}from"./contacts.js";import{i,n as m}from"./labels.js";import{B as h}from"./work.js";var g=20
,_=e=>Number.parseInt(e.slice(0,4),16)/65536
;async function v(e,t,n,r){let p=await n(e)
,a=[...p.contacts]
,o=!e&&_(p.cursor??`ffff`)*g>=1
;for(let e=1
;p.cursor&&e<40&&(o||a.length<t);e+=1)p=await n(p.cursor),a.push(...p.contacts);
return!e&&!p.cursor&&a.sort(r),{contacts:a.filter(({names:e,identifiers:t})=>e.length+t.length>0),cursor:p.cursor}}
function y({cursors:e,next:t}){let{value:r}=e
;return n(`nav`,{class:`row list-pager`,"aria-label":h(`pages`),hidden:r.length===0&&!t,children:[n(`span`,{class:`soft grow`,children:h(`page`,{number:r.length+1})}),n(p,{small:!0,"aria-disabled":r.length===0,onClick:()=>e.value=r.slice(0,-1),children:h(`previous`)}),n(p,{small:!0,"aria-disabled":!t,onClick:()=>e.value=t?[...r,t]:r,children:h(`next`)})]})}
var b=250
,x=100
,S=50
,C=[`email`,`phone`,`customer`]
;function w({opened:r}){let p=l(``)
,a=p.value.trim().length>=2
;return n(`section`,{class:`sheet wide list-sheet`,"aria-label":t(`page.contacts`),children:[n(`header`,{children:[n(`h2`,{children:t(`page.contacts`)}),n(`label`,{class:`row contact-search`,children:[h(`contacts.search`),n(`input`,{type:`search`,class:`field`,dir:`auto`,maxLength:100,placeholder:h(`contacts.example`),onInput:({currentTarget:e})=>p.value=e.value})]})]}),a?n(T,{text:p.value,opened:r}):e.value?n(D,{opened:r}):n(O,{contacts:[],status:h(`contacts.type`),opened:r})]})}
function T({text:e,opened:t}){let{contacts:r,error:p,isDone:a}=f(e,t.value)
;if(p)return n(d,{text:p});let o=r.length
;return n(O,{contacts:r,status:h(a?o===0?`contacts.none`:o<S?`contacts.count`:`contacts.first`:`loading`,{count:o}),opened:t})}
var E=e=>e.attributes?.name??m(e)
;function D({opened:e}){let t=l([])
,p=t.value.at(-1)??``
,f=l([])
,i=u({isOpen:!1,closed:0}).current
;i.isOpen&&!e.value&&(i.closed+=1),i.isOpen=!!e.value;
let{data:m,problem:g}=c(()=>function(e){let{compare:t}=new Intl.Collator(a.peek(),{numeric:!0})
;return v(e,x,e=>r(`GET /v1/contacts/directory`,{query:{cursor:e,limit:b}}),(e,n)=>t(E(e),E(n)))}(p),p,i.closed)
;if(g.value)return n(d,{text:s(g.value)});let{value:_}=m
,S=_?.contacts.length??0
,C=!!(p||_?.cursor)
,w=C?0:Number(f.value.at(-1)??0)
,T=C?S:w+x
,[D,k]=C?[`contacts.paged`,`page.empty`]:[`contacts.count`,`contacts.empty`]
;return n(o,{children:[n(O,{contacts:_?.contacts.slice(w,T)??[],status:_?h(S?D:k,{count:S}):h(`loading`),opened:e},w),n(y,{cursors:C?t:f,next:T<S?String(T):_?.cursor})]})}
function O({contacts:e,status:t,opened:r}){return n(`div`,{class:`list-rows`,children:[n(`p`,{role:`status`,children:t}),e.length>0&&n(`table`,{class:`list-table`,children:[n(`thead`,{children:n(`tr`,{children:[n(`th`,{scope:`col`,class:`cell-customer`,children:i(`field.name`)}),C.map(e=>n(`th`,{scope:`col`,class:`cell-of-${e}`,children:i(`field.${e}`)},e))]})}),n(`tbody`,{children:e.map(e=>n(`tr`,{children:[n(`th`,{scope:`row`,class:`cell-customer`,children:n(`button`,{type:`button`,onClick:()=>r.value=e,children:n(`bdi`,{children:E(e)})})}),C.map(t=>n(`td`,{children:e.identifiers.find(e=>e.kind===t)?.value},t))]},e.contact_id))})]})]})}
export{w as Directory};