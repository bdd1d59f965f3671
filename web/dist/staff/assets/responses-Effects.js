import{Dn as e,En as t,Et as n,Nn as r,Rn as i,Vn as a,Yr as o,er as s,g as c,ir as l,kn as u,v as d,wr as f,zn as p}from"./shared.js";import{n as m}from"./macros.js";import{t as h}from"./talk.js";import{t as g}from"./name.js";import{t as _}from"./i18n.js";import{n as v}from"./library.js";var y=[1,4,24,48,72,168,336]
;async function b(e){await p();
let t=g(`tag`,e)
,n=t&&!u().includes(t)?t:`tag-${Date.now()}`
;return await l(`POST /v1/admin/config/changes`,{header:{"If-Match":String(r.peek()?.version),"Idempotency-Key":f()},body:{edits:[{section:`tag`,name:n,create:!0,set:{title:e}}]}}),await p(),n}
function x({effects:l,onChange:f}){let{queue:p,agent:g,then:x,snooze_hours:S}=l
,C=o(``)
,w=e=>{let n=l[e]??[]
,r=({add:t=[],remove:r=[]})=>{C.value=``,f({[e]:[...n.filter(e=>!r.includes(e)),...t]})
}
,i=s.value&&e===`add_tags`?e=>b(e).then(e=>r({add:[e]}),e=>C.value=v(e)):void 0
;return t(h,{label:_(e),addLabel:_(e),tags:n,available:u(),onChange:r,onCreate:i})}
,{queues:T=[],agents:E=[]}=r.value??{}
,D=p?`queue ${p}`:g?`agent ${g}`:``
,O=p?_(`assign.queue`,{name:a(p)}):g?e(g):``
,k=[...T.map(e=>({value:`queue ${e.queue}`,label:_(`assign.queue`,{name:a(e.queue)})})),...E.map(e=>({value:`agent ${e.agent}`,label:d(e)}))]
,A=D&&!k.some(({value:e})=>e===D)?[{value:D,label:O},...k]:k
,j=e=>{let[t,n=null]=e.split(` `)
;f({queue:t===`queue`?n:null,agent:t===`agent`?n:null})
}
,M=[...new Set([...y,S??1])].map(String)
;return t(`fieldset`,{children:[t(`legend`,{children:[t(`b`,{children:_(`effects`)}),` `,t(`span`,{class:`soft`,children:_(`effects.hint`)})]}),w(`add_tags`),w(`remove_tags`),C.value&&t(`p`,{class:`refusal`,role:`alert`,children:C}),t(`div`,{class:`row wraps`,role:`radiogroup`,"aria-label":_(`ending`),children:[null,`snooze`,`complete`].map(e=>t(`label`,{class:`row`,children:[t(`input`,{type:`radio`,name:`then`,checked:(l.then??null)===e,onChange:()=>f({then:e,snooze_hours:null,...e===`complete`&&{queue:null,agent:null}})}),_(`ending.${e??`open`}`)]},e))}),t(`div`,{class:`pair`,children:[x===`complete`?null:i.value?t(c,{label:_(`assign`),choices:A,chosen:O,onChange:j}):t(n,{label:_(`assign`),choices:A,emptyLabel:_(`assign.none`),value:D,onChange:({currentTarget:e})=>j(e.value)}),x===`snooze`&&t(n,{label:_(`snooze`),choices:M.map(e=>({value:e,label:m({kind:`snooze`,value:e})})),emptyLabel:_(`snooze.default`),value:S??``,onChange:({currentTarget:e})=>f({snooze_hours:Number(e.value)||null})})]})]})}
export{x as Effects};