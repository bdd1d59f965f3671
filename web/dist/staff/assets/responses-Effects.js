import{An as e,Bn as t,En as n,Et as r,Hn as i,On as a,Pn as o,Tr as s,Xr as c,ar as l,g as u,tr as d,v as f,zn as p}from"./shared.js";import{n as m}from"./macros.js";import{t as h}from"./talk.js";import{t as g}from"./name.js";import{t as _}from"./i18n.js";import{n as v}from"./library.js";var y=[1,4,24,48,72,168,336]
;async function b(n){await t();
let r=g(`tag`,n)
,i=r&&!e().includes(r)?r:`tag-${Date.now()}`
;return await l(`POST /v1/admin/config/changes`,{header:{"If-Match":String(o.peek()?.version),"Idempotency-Key":s()},body:{edits:[{section:`tag`,name:i,create:!0,set:{title:n}}]}}),await t(),i}
function x({effects:t,onChange:s}){let{queue:l,agent:g,then:x,snooze_hours:S}=t
,C=c(``)
,w=r=>{let i=t[r]??[]
,a=({add:e=[],remove:t=[]})=>{C.value=``,s({[r]:[...i.filter(e=>!t.includes(e)),...e]})
}
,o=d.value&&r===`add_tags`?e=>b(e).then(e=>a({add:[e]}),e=>C.value=v(e)):void 0
;return n(h,{label:_(r),addLabel:_(r),tags:i,available:e(),onChange:a,onCreate:o})}
,{queues:T=[],agents:E=[]}=o.value??{}
,D=l?`queue ${l}`:g?`agent ${g}`:``
,O=l?_(`assign.queue`,{name:i(l)}):g?a(g):``
,k=[...T.map(e=>({value:`queue ${e.queue}`,label:_(`assign.queue`,{name:i(e.queue)})})),...E.map(e=>({value:`agent ${e.agent}`,label:f(e)}))]
,A=D&&!k.some(({value:e})=>e===D)?[{value:D,label:O},...k]:k
,j=e=>{let[t,n=null]=e.split(` `)
;s({queue:t===`queue`?n:null,agent:t===`agent`?n:null})
}
,M=[...new Set([...y,S??1])].map(String)
;return n(`fieldset`,{children:[n(`legend`,{children:[n(`b`,{children:_(`effects`)}),` `,n(`span`,{class:`soft`,children:_(`effects.hint`)})]}),w(`add_tags`),w(`remove_tags`),C.value&&n(`p`,{class:`refusal`,role:`alert`,children:C}),n(`div`,{class:`row wraps`,role:`radiogroup`,"aria-label":_(`ending`),children:[null,`snooze`,`complete`].map(e=>n(`label`,{class:`row`,children:[n(`input`,{type:`radio`,name:`then`,checked:(t.then??null)===e,onChange:()=>s({then:e,snooze_hours:null,...e===`complete`&&{queue:null,agent:null}})}),_(`ending.${e??`open`}`)]},e))}),n(`div`,{class:`pair`,children:[x===`complete`?null:p.value?n(u,{label:_(`assign`),choices:A,chosen:O,onChange:j}):n(r,{label:_(`assign`),choices:A,emptyLabel:_(`assign.none`),value:D,onChange:({currentTarget:e})=>j(e.value)}),x===`snooze`&&n(r,{label:_(`snooze`),choices:M.map(e=>({value:e,label:m({kind:`snooze`,value:e})})),emptyLabel:_(`snooze.default`),value:S??``,onChange:({currentTarget:e})=>s({snooze_hours:Number(e.value)||null})})]})]})}
export{x as Effects};