import{$t as e,En as t,Gr as n,Tt as r,Wr as i,Xr as a,Z as o,_r as s,ai as c,ar as l,dt as ee,ft as u,k as d,oi as te,qr as f,si as p,vt as m}from"./shared.js";import{t as h}from"./i18n.js";import{a as g,i as _,o as v,t as y}from"./PlaceholderButtons.js";import{G as b,J as x,V as S,a as C,f as w,g as T,ot as E,q as D,rt as O,tt as k,x as ne}from"./words.js";import{a as A,c as re}from"./Link.js";import{t as j}from"./Notice.js";import{d as ie,h as ae,p as M,s as N}from"./Fields.js";import{n as P,r as F,t as I}from"./catalog.js";import{t as L}from"./name.js";import{i as R}from"./NewEntry.js";var z={new:`New rule`,examples:`Start from an example`,"example.refunds":`Tag and share refunds`,"example.refunds.detail":`Two rules: one tags and shares by words, and one shares what reaches the inbox later.`,"example.refunds.first":`Tag refunds`,"example.refunds.second":`Share refunds`,"example.refunds.words":`refund, refunds, money back`,"example.refunds.tag":`Refund`,"example.share":`Share new conversations`,"example.share.detail":`Gives each new conversation in the inbox to one of several colleagues.`,"example.overdue":`Report overdue replies`,"example.overdue.detail":`Notifies a supervisor when a customer has waited too long.`,"example.overdue.title":`The reply to this customer is overdue`,"example.notices":`File a sender’s notices`,"example.notices.detail":`Closes email that needs no reply. It stays in the history.`,up:`Move {title} up`,down:`Move {title} down`,delete:`Delete {title}`,off:`Off`,if:`If`,"if.none":`Without conditions, the rule always applies.`,"if.add":`Add a condition`,do:`Then`,"do.add":`Add an action`,"do.help":`Tags work in every conversation. The other actions work in the team inbox, and not in live chats.`,target:`A reply is overdue after the “{label}” of its service or channel. The default is 8 hours, or 1 hour on messengers and SMS.`,"target.default":`default`,"tag.new":`New tag`,"tag.add":`Add`,"when.message":`When a customer writes`,"when.entered":`When a conversation enters the inbox`,"when.unattended":`When the assignee has not replied in half the reply time`,"when.overdue":`When a reply is overdue`,sentence:`{when}: {actions}.`,"sentence.if":`{when}, if {conditions}: {actions}.`,"says.nothing":`do nothing yet`,"says.words":`the message contains {value}`,"says.from":`it is from {value}`,"says.verified":`the sender is verified`,"says.sender.machine":`it is a newsletter or a no-reply notice`,"says.sender.person":`a person wrote it`,"says.services":`the service is {value}`,"says.channels":`the channel is {value}`,"says.has_tags":`it is tagged {value}`,"says.lacks_tags":`it is not tagged {value}`,"says.assignment.assigned":`it is assigned`,"says.assignment.unassigned":`it is unassigned`,"says.if":`the custom condition holds`,"says.add_tags":`tag it {value}`,"says.remove_tags":`untag {value}`,"says.assign":`assign it to {value}`,"says.queue":`move it to {value}`,"says.mention":`notify {value}`,"says.note":`add a note`,"says.say":`send an automatic reply`,"says.snooze":`snooze it for {value}`,"says.dismiss":`close it without a reply`,"says.set":`set conversation data`,test:`Try on last month`,"test.stop":`Stop`,"test.running":`{matched} of {total} conversations so far…`,"test.done":{one:`It would have matched {matched} of {count} conversation in the last 30 days.`,other:`It would have matched {matched} of {count} conversations in the last 30 days.`},"test.invalid":`Correct the errors in your changes first.`,"test.answered":{one:`A colleague answered {count} of them, which this rule would have closed.`,other:`Colleagues answered {count} of them, which this rule would have closed.`},"test.example":`Example {number}`}
,B=n(z,{de:()=>i(()=>import(`./rules-de.js`),[],import.meta.url)})
,V=2592e6
,H=10
,U={total:0,matched:0,answered:0,examples:[],progress:0,isDone:!1}
;function W({name:n,rule:i}){let c=A()
,u=a(null)
,d=a(``)
,f=te(0)
,m=()=>{f.current+=1,u.value=null,d.value=``
}
;p(()=>m,[JSON.stringify(i)]);
let h=async()=>{m();
let e=f.current
,[t=``,r=``]=[V,0].map(e=>new Date(s.now()-e).toISOString())
,i={edits:c.entries.peek().map(re),from:t,to:r,cursor:null}
;try{for(u.value=U;u.value?.isDone===!1;){let t=await l(`POST /v1/admin/rules/backtest`,{body:i,timeoutMs:T})
;if(e!==f.current)return;let[r,a]=[u.value,t.rules.find(e=>e.name===n)]
;i.cursor=t.cursor??null,u.value={total:r.total+t.conversations,matched:r.matched+(a?.matched??0),answered:r.answered+(a?.answered??0),examples:[...r.examples,...a?.examples??[]].slice(0,H),progress:t.progress,isDone:!t.cursor}
}}catch(t){if(e!==f.current)return;u.value=null,d.value=ee(t,e=>e.code===`invalid_config`?B(`test.invalid`):C(e))
}}
,{total:g,matched:_,answered:v,examples:y,progress:b,isDone:x}=u.value??U
,S=u.value!==null&&!x
;return t(`div`,{class:`rule-test`,children:[t(`div`,{class:`row wrap`,children:[t(r,{small:!0,icon:e,onClick:S?m:h,children:B(S?`test.stop`:`test`)}),S&&t(`progress`,{"aria-label":B(`test`),value:b}),S&&t(`span`,{class:`soft`,children:B(`test.running`,{matched:_,total:g})}),t(`span`,{role:`status`,children:x&&B(`test.done`,{matched:_,count:g})})]}),t(`div`,{class:`row wrap`,children:y.map((e,n)=>t(`a`,{href:o({view:`all`,open:e}),target:`_blank`,rel:`noopener`,children:B(`test.example`,{number:n+1})},e))}),v>0&&D(i.dismiss)&&t(j,{kind:`warning`,children:B(`test.answered`,{count:v})}),d.value&&t(j,{kind:`error`,children:d})]})}
var G=e=>e.split(/[,;，、]/).map(e=>e.trim()).filter(Boolean)
;function K(e){let n=a(``)
,r=x(e.value)
;return t(`input`,{...e.input,class:`field`,dir:`auto`,autocomplete:`off`,"aria-label":e.label,value:O(G(n.value),r)?n.value:r.join(`, `),onInput:({currentTarget:t})=>{n.value=t.value,M(e,G(t.value))
}})}
function q(e,t){return k(e)?Object.fromEntries(Object.entries(e).map(([e,n])=>[e,t(String(n))])):e===void 0?e:t(String(e))}
function oe(e){let{value:n,input:r,onChange:i}=e
,[a]=v((k(n)?Object.values(n):[n]).join(`
`))
;return t(`div`,{class:`admin-rows rule-reply`,children:[t(ie,{...e,value:q(n,_),onChange:e=>i(q(e,g))}),t(y,{id:r.id??``,without:`agent`}),t(m,{text:a?h(`placeholder.unknown`,{text:a}):``})]})}
function se(e){let n=A()
,{isNew:r,values:i}=c(ae)
,a=[B(`example.refunds.first`),B(`example.refunds.second`)]
,o=t=>{if(e.onChange(t),r&&a.includes(i?.title))for(let e
 of n.entries.peek())e.section===`rule`&&!e.base&&a.includes(e.values?.title)&&n.put(e,E(e.values,`assign`,t))
}
;return t(N,{...e,onChange:o})}
async function J(e,t){let n=L(`tag`,t)
,r=await Promise.all([t,n].map(e=>P(`tag`,{q:e})))
,i=I(r.flat(),e.entries.peek())(`tag`).find(e=>d(e.title)===d(t))
;if(i)return i.name;let a=await R(e,`tag`,n||`tag`)
;return e.put(a,{title:t}),a.name}
function ce(e){let n=A()
,i=a(``)
,{error:o,run:s}=u(C)
,c=()=>i.value.trim()&&s(async()=>{let t=await J(n,i.value.trim())
;e.onChange([...new Set([...x(e.value),t])]),i.value=``
})
;return t(`div`,{class:`admin-rows rule-tags`,children:[t(N,{...e}),t(`div`,{class:`row`,children:[t(`input`,{class:`field`,dir:`auto`,"aria-label":B(`tag.new`),placeholder:B(`tag.new`),value:i.value,onInput:({currentTarget:e})=>i.value=e.value,onKeyDown:({key:e,isComposing:t})=>e===`Enter`&&!t&&c()}),t(r,{onClick:c,children:B(`tag.add`)})]}),t(m,{text:o.value})]})}
var Y=`words from verified sender services channels has_tags lacks_tags assignment if`.split(` `)
,X=`add_tags remove_tags assign queue mention note say snooze dismiss set`.split(` `)
,le=[`tag`,`agent`,`queue`,`channel`,`service`]
,Z=(e,t)=>new Intl.ListFormat(f.value,{type:t}).format(e)
,Q=(...e)=>e.find(e=>Object.hasOwn(z,e))
;function $(e,t,n){let r=b(ne(`rule`),[e])
,i=t[e]
,a=Q(`says.${e}`,`says.${e}.${String(i).toLowerCase()}`)
;if(!a||x(i).length===0||r[`x-kind`]===`boolean`&&!D(i))return[];let o=S(r)[`x-section`]
;return[B(a,{value:Z(x(i).map(t=>o?F(n,o,String(t)):e===`words`?`“${t}”`:w(S(r),t)),Y.includes(e)||e===`assign`?`disjunction`:`conjunction`)})]}
function ue(e,t){let n=n=>Z(n.flatMap(n=>$(n,e,t)),`conjunction`)
,r=n(Y)
,i=B(Q(`when.${String(e.when).toLowerCase()}`)??`when.message`)
;return B(r?`sentence.if`:`sentence`,{when:i,conditions:r,actions:n(X)||B(`says.nothing`)})}
export{se as a,ce as c,W as d,B as f,ue as i,G as l,Y as n,K as o,le as r,oe as s,X as t,J as u};