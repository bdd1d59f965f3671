import{An as e,En as h,Et as m,In as r,Ln as i,Nn as a,On as o,Qn as s,Sr as c,g,nr as u,qr as d,v,zn as p}from"./shared.js";import{n}from"./macros.js";import{t}from"./talk.js";import{t as l}from"./name.js";import{t as _}from"./i18n.js";import{n as f}from"./library.js";var y=[1,4,24,48,72,168,336]
;async function b(h){await i();
let m=l(`tag`,h)
,r=m&&!e().includes(m)?m:`tag-${Date.now()}`
;return await u(`POST /v1/admin/config/changes`,{header:{"If-Match":String(a.peek()?.version),"Idempotency-Key":c()},body:{edits:[{section:`tag`,name:r,create:!0,set:{title:h}}]}}),await i(),r}
function x({effects:i,onChange:c}){let{queue:u,agent:l,then:x,snooze_hours:S}=i
,C=d(``)
,w=m=>{let r=i[m]??[]
,a=({add:e=[],remove:h=[]})=>{C.value=``,c({[m]:[...r.filter(e=>!h.includes(e)),...e]})
}
,o=s.value&&m===`add_tags`?e=>b(e).then(e=>a({add:[e]}),e=>C.value=f(e)):void 0
;return h(t,{label:_(m),addLabel:_(m),tags:r,available:e(),onChange:a,onCreate:o})}
,{queues:T=[],agents:E=[]}=a.value??{}
,D=u?`queue ${u}`:l?`agent ${l}`:``
,O=u?_(`assign.queue`,{name:p(u)}):l?o(l):``
,k=[...T.map(e=>({value:`queue ${e.queue}`,label:_(`assign.queue`,{name:p(e.queue)})})),...E.map(e=>({value:`agent ${e.agent}`,label:v(e)}))]
,A=D&&!k.some(({value:e})=>e===D)?[{value:D,label:O},...k]:k
,j=e=>{let[h,m=null]=e.split(` `)
;c({queue:h===`queue`?m:null,agent:h===`agent`?m:null})
}
,M=[...new Set([...y,S??1])].map(String)
;return h(`fieldset`,{children:[h(`legend`,{children:[h(`b`,{children:_(`effects`)}),` `,h(`span`,{class:`soft`,children:_(`effects.hint`)})]}),w(`add_tags`),w(`remove_tags`),C.value&&h(`p`,{class:`refusal`,role:`alert`,children:C}),h(`div`,{class:`row wraps`,role:`radiogroup`,"aria-label":_(`ending`),children:[null,`snooze`,`complete`].map(e=>h(`label`,{class:`row`,children:[h(`input`,{type:`radio`,name:`then`,checked:(i.then??null)===e,onChange:()=>c({then:e,snooze_hours:null,...e===`complete`&&{queue:null,agent:null}})}),_(`ending.${e??`open`}`)]},e))}),h(`div`,{class:`pair`,children:[x===`complete`?null:r.value?h(g,{label:_(`assign`),choices:A,chosen:O,onChange:j}):h(m,{label:_(`assign`),choices:A,emptyLabel:_(`assign.none`),value:D,onChange:({currentTarget:e})=>j(e.value)}),x===`snooze`&&h(m,{label:_(`snooze`),choices:M.map(e=>({value:e,label:n({kind:`snooze`,value:e})})),emptyLabel:_(`snooze.default`),value:S??``,onChange:({currentTarget:e})=>c({snooze_hours:Number(e.value)||null})})]})]})}
export{x as Effects};