import{Br as e,Lr as t,Vn as m,Xr as r,at as p,br as a,dt as o,qn as s,rt as c,ti as l,vt as u,yn as d}from"./shared.js";import{t as f}from"./contacts.js";import{i,n}from"./labels.js";import{W as h}from"./work.js";var g=20
,_=e=>Number.parseInt(e.slice(0,4),16)/65536
;async function v(e,t,m,r){let p=await m(e)
,a=[...p.contacts]
,o=!e&&_(p.cursor??`ffff`)*g>=1
;for(let e=1
;p.cursor&&e<40&&(o||a.length<t);e+=1)p=await m(p.cursor),a.push(...p.contacts);
return!e&&!p.cursor&&a.sort(r),{contacts:a.filter(({names:e,identifiers:t})=>e.length+t.length>0),cursor:p.cursor}}
function y({cursors:e,next:t}){let{value:m}=e
;return d(`nav`,{class:`row list-pager`,"aria-label":h(`pages`),hidden:m.length===0&&!t,children:[d(`span`,{class:`soft grow`,children:h(`page`,{number:m.length+1})}),d(u,{small:!0,"aria-disabled":m.length===0,onClick:()=>e.value=m.slice(0,-1),children:h(`previous`)}),d(u,{small:!0,"aria-disabled":!t,onClick:()=>e.value=t?[...m,t]:m,children:h(`next`)})]})}
var b=250
,x=100
,S=50
,C=[`email`,`phone`,`customer`]
;function w({opened:t}){let m=e(``)
,r=m.value.trim().length>=2
;return d(`section`,{class:`sheet wide list-sheet`,"aria-label":a(`page.contacts`),children:[d(`header`,{children:[d(`h2`,{children:a(`page.contacts`)}),d(`label`,{class:`row contact-search`,children:[h(`contacts.search`),d(`input`,{type:`search`,class:`field`,dir:`auto`,maxLength:100,placeholder:h(`contacts.example`),onInput:({currentTarget:e})=>m.value=e.value})]})]}),r?d(T,{text:m.value,opened:t}):s.value?d(D,{opened:t}):d(O,{contacts:[],status:h(`contacts.type`),opened:t})]})}
function T({text:e,opened:t}){let{contacts:m,error:r,isDone:p}=f(e,t.value)
;if(r)return d(o,{text:r});let a=m.length
;return d(O,{contacts:m,status:h(p?a===0?`contacts.none`:a<S?`contacts.count`:`contacts.first`:`loading`,{count:a}),opened:t})}
var E=e=>e.attributes?.name??n(e)
;function D({opened:a}){let s=e([])
,u=s.value.at(-1)??``
,f=e([])
,i=r({isOpen:!1,closed:0}).current
;i.isOpen&&!a.value&&(i.closed+=1),i.isOpen=!!a.value;
let{data:n,problem:g}=p(()=>function(e){let{compare:r}=new Intl.Collator(t.peek(),{numeric:!0})
;return v(e,x,e=>m(`GET /v1/contacts/directory`,{query:{cursor:e,limit:b}}),(e,t)=>r(E(e),E(t)))}(u),u,i.closed)
;if(g.value)return d(o,{text:c(g.value)});let{value:_}=n
,S=_?.contacts.length??0
,C=!!(u||_?.cursor)
,w=C?0:Number(f.value.at(-1)??0)
,T=C?S:w+x
,[D,k]=C?[`contacts.paged`,`page.empty`]:[`contacts.count`,`contacts.empty`]
;return d(l,{children:[d(O,{contacts:_?.contacts.slice(w,T)??[],status:_?h(S?D:k,{count:S}):h(`loading`),opened:a},w),d(y,{cursors:C?s:f,next:T<S?String(T):_?.cursor})]})}
function O({contacts:e,status:t,opened:m}){return d(`div`,{class:`list-rows`,children:[d(`p`,{role:`status`,children:t}),e.length>0&&d(`table`,{class:`list-table`,children:[d(`thead`,{children:d(`tr`,{children:[d(`th`,{scope:`col`,class:`cell-customer`,children:i(`field.name`)}),C.map(e=>d(`th`,{scope:`col`,class:`cell-of-${e}`,children:i(`field.${e}`)},e))]})}),d(`tbody`,{children:e.map(e=>d(`tr`,{children:[d(`th`,{scope:`row`,class:`cell-customer`,children:d(`button`,{type:`button`,onClick:()=>m.value=e,children:d(`bdi`,{children:E(e)})})}),C.map(t=>d(`td`,{children:e.identifiers.find(e=>e.kind===t)?.value},t))]},e.contact_id))})]})]})}
export{w as Directory};