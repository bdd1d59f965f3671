import{$t as e,En as t,Hr as n,Tt as r,Vr as i,Wr as a,Z as o,dt as s,ft as c,ii as l,k as u,mr as d,ni as f,nr as p,qr as m,ri as h,vt as g}from"./shared.js";import{t as _}from"./i18n.js";import{a as v,i as y,o as b,t as x}from"./PlaceholderButtons.js";import{G as S,J as C,S as w,V as T,a as E,f as D,g as ee,ot as O,q as k,rt as A,tt as j}from"./words.js";import{a as M,c as te}from"./Link.js";import{t as N}from"./Notice.js";import{d as ne,h as re,p as ie,s as P}from"./Fields.js";import{n as F,r as I,t as L}from"./catalog.js";import{t as R}from"./name.js";import{i as z}from"./NewEntry.js";var B={new:`New rule`,examples:`Start from an example`,"example.refunds":`Tag and share refunds`,"example.refunds.detail":`Two rules: one tags and shares by words, and one shares what reaches the inbox later.`,"example.refunds.first":`Tag refunds`,"example.refunds.second":`Share refunds`,"example.refunds.words":`refund, refunds, money back`,"example.refunds.tag":`Refund`,"example.share":`Share new conversations`,"example.share.detail":`Gives each new conversation in the inbox to one of several colleagues.`,"example.overdue":`Report overdue replies`,"example.overdue.detail":`Notifies a supervisor when a customer has waited too long.`,"example.overdue.title":`The reply to this customer is overdue`,"example.notices":`File a sender’s notices`,"example.notices.detail":`Closes email that needs no reply. It stays in the history.`,up:`Move {title} up`,down:`Move {title} down`,delete:`Delete {title}`,off:`Off`,if:`If`,"if.none":`Without conditions, the rule always applies.`,"if.add":`Add a condition`,do:`Then`,"do.add":`Add an action`,"do.help":`Tags work in every conversation. The other actions work in the team inbox, and not in live chats.`,target:`A reply is overdue after the “{label}” of its service or channel. The default is 8 hours, or 1 hour on messengers and SMS.`,"target.default":`default`,"tag.new":`New tag`,"tag.add":`Add`,"when.message":`When a customer writes`,"when.entered":`When a conversation enters the inbox`,"when.unattended":`When the assignee has not replied in half the reply time`,"when.overdue":`When a reply is overdue`,sentence:`{when}: {actions}.`,"sentence.if":`{when}, if {conditions}: {actions}.`,"says.nothing":`do nothing yet`,"says.words":`the message contains {value}`,"says.from":`it is from {value}`,"says.verified":`the sender is verified`,"says.sender.machine":`it is a newsletter or a no-reply notice`,"says.sender.person":`a person wrote it`,"says.services":`the service is {value}`,"says.channels":`the channel is {value}`,"says.has_tags":`it is tagged {value}`,"says.lacks_tags":`it is not tagged {value}`,"says.assignment.assigned":`it is assigned`,"says.assignment.unassigned":`it is unassigned`,"says.if":`the custom condition holds`,"says.add_tags":`tag it {value}`,"says.remove_tags":`untag {value}`,"says.assign":`assign it to {value}`,"says.queue":`move it to {value}`,"says.mention":`notify {value}`,"says.note":`add a note`,"says.say":`send an automatic reply`,"says.snooze":`snooze it for {value}`,"says.dismiss":`close it without a reply`,"says.set":`set conversation data`,test:`Try on last month`,"test.stop":`Stop`,"test.running":`{matched} of {total} conversations so far…`,"test.done":{one:`It would have matched {matched} of {count} conversation in the last 30 days.`,other:`It would have matched {matched} of {count} conversations in the last 30 days.`},"test.invalid":`Correct the errors in your changes first.`,"test.answered":{one:`A colleague answered {count} of them, which this rule would have closed.`,other:`Colleagues answered {count} of them, which this rule would have closed.`},"test.example":`Example {number}`}
,V=n(B,{de:()=>i(()=>import(`./rules-de.js`),[],import.meta.url)})
,H=2592e6
,U=10
,W={total:0,matched:0,answered:0,examples:[],progress:0,isDone:!1}
;function G({name:n,rule:i}){let a=M()
,c=m(null)
,u=m(``)
,f=h(0)
,g=()=>{f.current+=1,c.value=null,u.value=``
}
;l(()=>g,[JSON.stringify(i)]);
let _=async()=>{g();
let e=f.current
,[t=``,r=``]=[H,0].map(e=>new Date(d.now()-e).toISOString())
,i={edits:a.entries.peek().map(te),from:t,to:r,cursor:null}
;try{for(c.value=W;c.value?.isDone===!1;){let t=await p(`POST /v1/admin/rules/backtest`,{body:i,timeoutMs:ee})
;if(e!==f.current)return;let[r,a]=[c.value,t.rules.find(e=>e.name===n)]
;i.cursor=t.cursor??null,c.value={total:r.total+t.conversations,matched:r.matched+(a?.matched??0),answered:r.answered+(a?.answered??0),examples:[...r.examples,...a?.examples??[]].slice(0,U),progress:t.progress,isDone:!t.cursor}
}}catch(t){if(e!==f.current)return;c.value=null,u.value=s(t,e=>e.code===`invalid_config`?V(`test.invalid`):E(e))
}}
,{total:v,matched:y,answered:b,examples:x,progress:S,isDone:C}=c.value??W
,w=c.value!==null&&!C
;return t(`div`,{class:`rule-test`,children:[t(`div`,{class:`row wrap`,children:[t(r,{small:!0,icon:e,onClick:w?g:_,children:V(w?`test.stop`:`test`)}),w&&t(`progress`,{"aria-label":V(`test`),value:S}),w&&t(`span`,{class:`soft`,children:V(`test.running`,{matched:y,total:v})}),t(`span`,{role:`status`,children:C&&V(`test.done`,{matched:y,count:v})})]}),t(`div`,{class:`row wrap`,children:x.map((e,n)=>t(`a`,{href:o({view:`all`,open:e}),target:`_blank`,rel:`noopener`,children:V(`test.example`,{number:n+1})},e))}),b>0&&k(i.dismiss)&&t(N,{kind:`warning`,children:V(`test.answered`,{count:b})}),u.value&&t(N,{kind:`error`,children:u})]})}
var K=e=>e.split(/[,;，、]/).map(e=>e.trim()).filter(Boolean)
;function q(e){let n=m(``)
,r=C(e.value)
;return t(`input`,{...e.input,class:`field`,dir:`auto`,autocomplete:`off`,"aria-label":e.label,value:A(K(n.value),r)?n.value:r.join(`, `),onInput:({currentTarget:t})=>{n.value=t.value,ie(e,K(t.value))
}})}
function J(e,t){return j(e)?Object.fromEntries(Object.entries(e).map(([e,n])=>[e,t(String(n))])):e===void 0?e:t(String(e))}
function ae(e){let{value:n,input:r,onChange:i}=e
,[a]=b((j(n)?Object.values(n):[n]).join(`
`))
;return t(`div`,{class:`admin-rows rule-reply`,children:[t(ne,{...e,value:J(n,y),onChange:e=>i(J(e,v))}),t(x,{id:r.id??``,without:`agent`}),t(g,{text:a?_(`placeholder.unknown`,{text:a}):``})]})}
function oe(e){let n=M()
,{isNew:r,values:i}=f(re)
,a=[V(`example.refunds.first`),V(`example.refunds.second`)]
,o=t=>{if(e.onChange(t),r&&a.includes(i?.title))for(let e
 of n.entries.peek())e.section===`rule`&&!e.base&&a.includes(e.values?.title)&&n.put(e,O(e.values,`assign`,t))
}
;return t(P,{...e,onChange:o})}
async function Y(e,t){let n=R(`tag`,t)
,r=await Promise.all([t,n].map(e=>F(`tag`,{q:e})))
,i=L(r.flat(),e.entries.peek())(`tag`).find(e=>u(e.title)===u(t))
;if(i)return i.name;let a=await z(e,`tag`,n||`tag`)
;return e.put(a,{title:t}),a.name}
function se(e){let n=M()
,i=m(``)
,{error:a,run:o}=c(E)
,s=()=>i.value.trim()&&o(async()=>{let t=await Y(n,i.value.trim())
;e.onChange([...new Set([...C(e.value),t])]),i.value=``
})
;return t(`div`,{class:`admin-rows rule-tags`,children:[t(P,{...e}),t(`div`,{class:`row`,children:[t(`input`,{class:`field`,dir:`auto`,"aria-label":V(`tag.new`),placeholder:V(`tag.new`),value:i.value,onInput:({currentTarget:e})=>i.value=e.value,onKeyDown:({key:e,isComposing:t})=>e===`Enter`&&!t&&s()}),t(r,{onClick:s,children:V(`tag.add`)})]}),t(g,{text:a.value})]})}
var X=`words from verified sender services channels has_tags lacks_tags assignment if`.split(` `)
,Z=`add_tags remove_tags assign queue mention note say snooze dismiss set`.split(` `)
,ce=[`tag`,`agent`,`queue`,`channel`,`service`]
,Q=(e,t)=>new Intl.ListFormat(a.value,{type:t}).format(e)
,$=(...e)=>e.find(e=>Object.hasOwn(B,e))
;function le(e,t,n){let r=S(w(`rule`),[e])
,i=t[e]
,a=$(`says.${e}`,`says.${e}.${String(i).toLowerCase()}`)
;if(!a||C(i).length===0||r[`x-kind`]===`boolean`&&!k(i))return[];let o=T(r)[`x-section`]
;return[V(a,{value:Q(C(i).map(t=>o?I(n,o,String(t)):e===`words`?`“${t}”`:D(T(r),t)),X.includes(e)||e===`assign`?`disjunction`:`conjunction`)})]}
function ue(e,t){let n=n=>Q(n.flatMap(n=>le(n,e,t)),`conjunction`)
,r=n(X)
,i=V($(`when.${String(e.when).toLowerCase()}`)??`when.message`)
;return V(r?`sentence.if`:`sentence`,{when:i,conditions:r,actions:n(Z)||V(`says.nothing`)})}
export{oe as a,se as c,G as d,V as f,ue as i,K as l,X as n,q as o,ce as r,ae as s,Z as t,Y as u};