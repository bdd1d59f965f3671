import{An as e,Cn as u,En as l,Nn as r,h,p,xn as o,yn as s,yt as c}from"./shared.js";import{n}from"./macros.js";import{t}from"./talk.js";import{t as d}from"./i18n.js";var f=[1,4,24,48,72,168,336]
;function a({effects:a,onChange:m}){let{queue:i,agent:g,then:_,snooze_hours:v}=a
,y=e=>{let l=a[e]??[]
;return s(t,{label:d(e),addLabel:d(e),tags:l,available:u(),onChange:({add:u=[],remove:r=[]})=>m({[e]:[...l.filter(e=>!r.includes(e)),...u]}),creates:e===`add_tags`})}
,{queues:b=[],agents:x=[]}=l.value??{}
,S=i?`queue ${i}`:g?`agent ${g}`:``
,C=i?d(`assign.queue`,{name:r(i)}):g?o(g):``
,w=[...b.map(e=>({value:`queue ${e.queue}`,label:d(`assign.queue`,{name:r(e.queue)})})),...x.map(e=>({value:`agent ${e.agent}`,label:h(e)}))]
,T=S&&!w.some(({value:e})=>e===S)?[{value:S,label:C},...w]:w
,E=e=>{let[u,l=null]=e.split(` `)
;m({queue:u===`queue`?l:null,agent:u===`agent`?l:null})
}
,D=[...new Set([...f,v??1])].map(String)
;return s(`fieldset`,{children:[s(`legend`,{children:[s(`b`,{children:d(`effects`)}),` `,s(`span`,{class:`soft`,children:d(`effects.hint`)})]}),y(`add_tags`),y(`remove_tags`),s(`div`,{class:`row wraps`,role:`radiogroup`,"aria-label":d(`ending`),children:[null,`snooze`,`complete`].map(e=>s(`label`,{class:`row`,children:[s(`input`,{type:`radio`,name:`then`,checked:(a.then??null)===e,onChange:()=>m({then:e,snooze_hours:null,...e===`complete`&&{queue:null,agent:null}})}),d(`ending.${e??`open`}`)]},e))}),s(`div`,{class:`pair`,children:[_===`complete`?null:e.value?s(p,{label:d(`assign`),choices:T,chosen:C,onChange:E}):s(c,{label:d(`assign`),choices:T,emptyLabel:d(`assign.none`),value:S,onChange:({currentTarget:e})=>E(e.value)}),_===`snooze`&&s(c,{label:d(`snooze`),choices:D.map(e=>({value:e,label:n({kind:`snooze`,value:e})})),emptyLabel:d(`snooze.default`),value:v??``,onChange:({currentTarget:e})=>m({snooze_hours:Number(e.value)||null})})]})]})}
export{a as Effects};