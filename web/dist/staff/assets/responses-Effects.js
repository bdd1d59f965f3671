import{An as e,En as t,Et as n,In as r,Ln as i,Nn as a,On as o,Qn as s,Sr as c,g as l,nr as u,qr as d,v as f,zn as p}from"./shared.js";import{n as m}from"./macros.js";import{t as h}from"./talk.js";import{t as g}from"./name.js";import{t as _}from"./i18n.js";import{n as v}from"./library.js";var y=[1,4,24,48,72,168,336]
;async function b(t){await i();
let n=g(`tag`,t)
,r=n&&!e().includes(n)?n:`tag-${Date.now()}`
;return await u(`POST /v1/admin/config/changes`,{header:{"If-Match":String(a.peek()?.version),"Idempotency-Key":c()},body:{edits:[{section:`tag`,name:r,create:!0,set:{title:t}}]}}),await i(),r}
function x({effects:i,onChange:c}){let{queue:u,agent:g,then:x,snooze_hours:S}=i
,C=d(``)
,w=n=>{let r=i[n]??[]
,a=({add:e=[],remove:t=[]})=>{C.value=``,c({[n]:[...r.filter(e=>!t.includes(e)),...e]})
}
,o=s.value&&n===`add_tags`?e=>b(e).then(e=>a({add:[e]}),e=>C.value=v(e)):void 0
;return t(h,{label:_(n),addLabel:_(n),tags:r,available:e(),onChange:a,onCreate:o})}
,{queues:T=[],agents:E=[]}=a.value??{}
,D=u?`queue ${u}`:g?`agent ${g}`:``
,O=u?_(`assign.queue`,{name:p(u)}):g?o(g):``
,k=[...T.map(e=>({value:`queue ${e.queue}`,label:_(`assign.queue`,{name:p(e.queue)})})),...E.map(e=>({value:`agent ${e.agent}`,label:f(e)}))]
,A=D&&!k.some(({value:e})=>e===D)?[{value:D,label:O},...k]:k
,j=e=>{let[t,n=null]=e.split(` `)
;c({queue:t===`queue`?n:null,agent:t===`agent`?n:null})
}
,M=[...new Set([...y,S??1])].map(String)
;return t(`fieldset`,{children:[t(`legend`,{children:[t(`b`,{children:_(`effects`)}),` `,t(`span`,{class:`soft`,children:_(`effects.hint`)})]}),w(`add_tags`),w(`remove_tags`),C.value&&t(`p`,{class:`refusal`,role:`alert`,children:C}),t(`div`,{class:`row wraps`,role:`radiogroup`,"aria-label":_(`ending`),children:[null,`snooze`,`complete`].map(e=>t(`label`,{class:`row`,children:[t(`input`,{type:`radio`,name:`then`,checked:(i.then??null)===e,onChange:()=>c({then:e,snooze_hours:null,...e===`complete`&&{queue:null,agent:null}})}),_(`ending.${e??`open`}`)]},e))}),t(`div`,{class:`pair`,children:[x===`complete`?null:r.value?t(l,{label:_(`assign`),choices:A,chosen:O,onChange:j}):t(n,{label:_(`assign`),choices:A,emptyLabel:_(`assign.none`),value:D,onChange:({currentTarget:e})=>j(e.value)}),x===`snooze`&&t(n,{label:_(`snooze`),choices:M.map(e=>({value:e,label:m({kind:`snooze`,value:e})})),emptyLabel:_(`snooze.default`),value:S??``,onChange:({currentTarget:e})=>c({snooze_hours:Number(e.value)||null})})]})]})}
export{x as Effects};