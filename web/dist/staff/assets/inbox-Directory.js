import{Hr as e,Mr as t,Wn as n,fr as r,gn as i,gt as a,it as o,kr as s,lt as c,nt as l,qr as u,zn as d}from"./shared.js";import{t as f}from"./contacts.js";import{i as p,n as m}from"./labels.js";import{b as h}from"./work.js";var g=20
,_=e=>Number.parseInt(e.slice(0,4),16)/65536
;async function v(e,t,n,r){let i=await n(e)
,a=[...i.contacts]
,o=!e&&_(i.cursor??`ffff`)*g>=1
;for(let e=1
;i.cursor&&e<40&&(o||a.length<t);e+=1)i=await n(i.cursor),a.push(...i.contacts);
return!e&&!i.cursor&&a.sort(r),{contacts:a,cursor:i.cursor}}
function y({cursors:e,next:t}){let{value:n}=e
;return i(`nav`,{class:`row list-pager`,"aria-label":h(`pages`),hidden:n.length===0&&!t,children:[i(`span`,{class:`soft grow`,children:h(`page`,{number:n.length+1})}),i(a,{small:!0,"aria-disabled":n.length===0,onClick:()=>e.value=n.slice(0,-1),children:h(`previous`)}),i(a,{small:!0,"aria-disabled":!t,onClick:()=>e.value=t?[...n,t]:n,children:h(`next`)})]})}
var b=250
,x=100
,S=50
,C=[`email`,`phone`,`customer`]
;function w({opened:e}){let a=t(``)
,o=a.value.trim().length>=2
;return i(`section`,{class:`sheet wide list-sheet`,"aria-label":r(`page.contacts`),children:[i(`header`,{children:[i(`h2`,{children:r(`page.contacts`)}),i(`label`,{class:`row contact-search`,children:[h(`contacts.search`),i(`input`,{type:`search`,class:`field`,dir:`auto`,maxLength:100,placeholder:h(`contacts.example`),onInput:({currentTarget:e})=>a.value=e.value})]})]}),o?i(T,{text:a.value,opened:e}):n.value?i(D,{opened:e}):i(O,{contacts:[],status:h(`contacts.type`),opened:e})]})}
function T({text:e,opened:t}){let{contacts:n,error:r,isDone:a}=f(e,t.value)
;if(r)return i(c,{text:r});let o=n.length
;return i(O,{contacts:n,status:h(a?o===0?`contacts.none`:o<S?`contacts.count`:`contacts.first`:`loading`,{count:o}),opened:t})}
var E=e=>e.attributes?.name??m(e)
;function D({opened:n}){let r=t([])
,a=r.value.at(-1)??``
,f=t([])
,p=e({isOpen:!1,closed:0}).current
;p.isOpen&&!n.value&&(p.closed+=1),p.isOpen=!!n.value;
let{data:m,problem:g}=o(()=>function(e){let{compare:t}=new Intl.Collator(s.peek(),{numeric:!0})
;return v(e,x,e=>d(`GET /v1/contacts/directory`,{query:{cursor:e,limit:b}}),(e,n)=>t(E(e),E(n)))}(a),a,p.closed)
;if(g.value)return i(c,{text:l(g.value)});let{value:_}=m
,S=_?.contacts.length??0
,C=!!(a||_?.cursor)
,w=C?0:Number(f.value.at(-1)??0)
,T=C?S:w+x
,[D,k]=C?[`contacts.paged`,`page.empty`]:[`contacts.count`,`contacts.empty`]
;return i(u,{children:[i(O,{contacts:_?.contacts.slice(w,T)??[],status:_?h(S?D:k,{count:S}):h(`loading`),opened:n},w),i(y,{cursors:C?r:f,next:T<S?String(T):_?.cursor})]})}
function O({contacts:e,status:t,opened:n}){return i(`div`,{class:`list-rows`,children:[i(`p`,{role:`status`,children:t}),e.length>0&&i(`table`,{class:`list-table`,children:[i(`thead`,{children:i(`tr`,{children:[i(`th`,{scope:`col`,class:`cell-customer`,children:p(`field.name`)}),C.map(e=>i(`th`,{scope:`col`,class:`cell-of-${e}`,children:p(`field.${e}`)},e))]})}),i(`tbody`,{children:e.map(e=>i(`tr`,{children:[i(`th`,{scope:`row`,class:`cell-customer`,children:i(`button`,{type:`button`,onClick:()=>n.value=e,children:i(`bdi`,{children:E(e)})})}),C.map(t=>i(`td`,{children:e.identifiers.find(e=>e.kind===t)?.value},t))]},e.contact_id))})]})]})}
export{w as Directory};