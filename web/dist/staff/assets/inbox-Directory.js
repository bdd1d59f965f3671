import{$n as e,Ct as t,Jn as n,Rr as r,Vr as i,Zr as a,dt as o,gt as s,lt as c,ni as l,wn as u,xr as d}from"./shared.js";import{t as f}from"./contacts.js";import{i as p,n as m}from"./labels.js";import{C as h}from"./work.js";var g=20
,_=e=>Number.parseInt(e.slice(0,4),16)/65536
;async function v(e,t,n,r){let i=await n(e)
,a=[...i.contacts]
,o=!e&&_(i.cursor??`ffff`)*g>=1
;for(let e=1
;i.cursor&&e<40&&(o||a.length<t);e+=1)i=await n(i.cursor),a.push(...i.contacts);
return!e&&!i.cursor&&a.sort(r),{contacts:a,cursor:i.cursor}}
function y({cursors:e,next:n}){let{value:r}=e
;return u(`nav`,{class:`row list-pager`,"aria-label":h(`pages`),hidden:r.length===0&&!n,children:[u(`span`,{class:`soft grow`,children:h(`page`,{number:r.length+1})}),u(t,{small:!0,"aria-disabled":r.length===0,onClick:()=>e.value=r.slice(0,-1),children:h(`previous`)}),u(t,{small:!0,"aria-disabled":!n,onClick:()=>e.value=n?[...r,n]:r,children:h(`next`)})]})}
var b=250
,x=100
,S=50
,C=[`email`,`phone`,`customer`]
;function w({opened:t}){let n=i(``)
,r=n.value.trim().length>=2
;return u(`section`,{class:`sheet wide list-sheet`,"aria-label":d(`page.contacts`),children:[u(`header`,{children:[u(`h2`,{children:d(`page.contacts`)}),u(`label`,{class:`row contact-search`,children:[h(`contacts.search`),u(`input`,{type:`search`,class:`field`,dir:`auto`,maxLength:100,placeholder:h(`contacts.example`),onInput:({currentTarget:e})=>n.value=e.value})]})]}),r?u(T,{text:n.value,opened:t}):e.value?u(D,{opened:t}):u(O,{contacts:[],status:h(`contacts.type`),opened:t})]})}
function T({text:e,opened:t}){let{contacts:n,error:r,isDone:i}=f(e,t.value)
;if(r)return u(s,{text:r});let a=n.length
;return u(O,{contacts:n,status:h(i?a===0?`contacts.none`:a<S?`contacts.count`:`contacts.first`:`loading`,{count:a}),opened:t})}
var E=e=>e.attributes?.name??m(e)
;function D({opened:e}){let t=i([])
,d=t.value.at(-1)??``
,f=i([])
,p=a({isOpen:!1,closed:0}).current
;p.isOpen&&!e.value&&(p.closed+=1),p.isOpen=!!e.value;
let{data:m,problem:g}=o(()=>function(e){let{compare:t}=new Intl.Collator(r.peek(),{numeric:!0})
;return v(e,x,e=>n(`GET /v1/contacts/directory`,{query:{cursor:e,limit:b}}),(e,n)=>t(E(e),E(n)))}(d),d,p.closed)
;if(g.value)return u(s,{text:c(g.value)});let{value:_}=m
,S=_?.contacts.length??0
,C=!!(d||_?.cursor)
,w=C?0:Number(f.value.at(-1)??0)
,T=C?S:w+x
,[D,k]=C?[`contacts.paged`,`page.empty`]:[`contacts.count`,`contacts.empty`]
;return u(l,{children:[u(O,{contacts:_?.contacts.slice(w,T)??[],status:_?h(S?D:k,{count:S}):h(`loading`),opened:e},w),u(y,{cursors:C?t:f,next:T<S?String(T):_?.cursor})]})}
function O({contacts:e,status:t,opened:n}){return u(`div`,{class:`list-rows`,children:[u(`p`,{role:`status`,children:t}),e.length>0&&u(`table`,{class:`list-table`,children:[u(`thead`,{children:u(`tr`,{children:[u(`th`,{scope:`col`,class:`cell-customer`,children:p(`field.name`)}),C.map(e=>u(`th`,{scope:`col`,class:`cell-of-${e}`,children:p(`field.${e}`)},e))]})}),u(`tbody`,{children:e.map(e=>u(`tr`,{children:[u(`th`,{scope:`row`,class:`cell-customer`,children:u(`button`,{type:`button`,onClick:()=>n.value=e,children:u(`bdi`,{children:E(e)})})}),C.map(t=>u(`td`,{children:e.identifiers.find(e=>e.kind===t)?.value},t))]},e.contact_id))})]})]})}
export{w as Directory};