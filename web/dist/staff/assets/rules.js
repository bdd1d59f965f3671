import{$t as K,En as W,Hr as e,Tt as C,Vr as i,Wr as _,Z,dt as ee,ft as N,ii as j,k,mr as u,ni as d,nr as E,qr as p,ri as m,vt as h}from"./shared.js";import{t as g}from"./i18n.js";import{a,i as v,o,t as b}from"./PlaceholderButtons.js";import{G,J,S,V,a as T,f,g as te,ot as ne,q,rt as O,tt as l}from"./words.js";import{a as A,c}from"./Link.js";import{t as M}from"./Notice.js";import{d as re,h as ie,p as ae,s}from"./Fields.js";import{n as P,r as F,t as I}from"./catalog.js";import{t as L}from"./name.js";import{i as R}from"./NewEntry.js";var z={new:`New rule`,examples:`Start from an example`,"example.refunds":`Tag and share refunds`,"example.refunds.detail":`Two rules: one tags and shares by words, and one shares what reaches the inbox later.`,"example.refunds.first":`Tag refunds`,"example.refunds.second":`Share refunds`,"example.refunds.words":`refund, refunds, money back`,"example.refunds.tag":`Refund`,"example.share":`Share new conversations`,"example.share.detail":`Gives each new conversation in the inbox to one of several colleagues.`,"example.overdue":`Report overdue replies`,"example.overdue.detail":`Notifies a supervisor when a customer has waited too long.`,"example.overdue.title":`The reply to this customer is overdue`,"example.notices":`File a sender’s notices`,"example.notices.detail":`Closes email that needs no reply. It stays in the history.`,up:`Move {title} up`,down:`Move {title} down`,delete:`Delete {title}`,off:`Off`,if:`If`,"if.none":`Without conditions, the rule always applies.`,"if.add":`Add a condition`,do:`Then`,"do.add":`Add an action`,"do.help":`Tags work in every conversation. The other actions work in the team inbox, and not in live chats.`,target:`A reply is overdue after the “{label}” of its service or channel. The default is 8 hours, or 1 hour on messengers and SMS.`,"target.default":`default`,"tag.new":`New tag`,"tag.add":`Add`,"when.message":`When a customer writes`,"when.entered":`When a conversation enters the inbox`,"when.unattended":`When the assignee has not replied in half the reply time`,"when.overdue":`When a reply is overdue`,sentence:`{when}: {actions}.`,"sentence.if":`{when}, if {conditions}: {actions}.`,"says.nothing":`do nothing yet`,"says.words":`the message contains {value}`,"says.from":`it is from {value}`,"says.verified":`the sender is verified`,"says.sender.machine":`it is a newsletter or a no-reply notice`,"says.sender.person":`a person wrote it`,"says.services":`the service is {value}`,"says.channels":`the channel is {value}`,"says.has_tags":`it is tagged {value}`,"says.lacks_tags":`it is not tagged {value}`,"says.assignment.assigned":`it is assigned`,"says.assignment.unassigned":`it is unassigned`,"says.if":`the custom condition holds`,"says.add_tags":`tag it {value}`,"says.remove_tags":`untag {value}`,"says.assign":`assign it to {value}`,"says.queue":`move it to {value}`,"says.mention":`notify {value}`,"says.note":`add a note`,"says.say":`send an automatic reply`,"says.snooze":`snooze it for {value}`,"says.dismiss":`close it without a reply`,"says.set":`set conversation data`,test:`Try on last month`,"test.stop":`Stop`,"test.running":`{matched} of {total} conversations so far…`,"test.done":{one:`It would have matched {matched} of {count} conversation in the last 30 days.`,other:`It would have matched {matched} of {count} conversations in the last 30 days.`},"test.invalid":`Correct the errors in your changes first.`,"test.answered":{one:`A colleague answered {count} of them, which this rule would have closed.`,other:`Colleagues answered {count} of them, which this rule would have closed.`},"test.example":`Example {number}`}
,B=e(z,{de:()=>i(()=>import(`./rules-de.js`),[],import.meta.url)})
,w=2592e6
,H=10
,U={total:0,matched:0,answered:0,examples:[],progress:0,isDone:!1}
;function t({name:e,rule:t}){let n=A()
,r=p(null)
,i=p(``)
,_=m(0)
,N=()=>{_.current+=1,r.value=null,i.value=``
}
;j(()=>N,[JSON.stringify(t)]);
let k=async()=>{N();
let t=_.current
,[Z=``,j=``]=[w,0].map(e=>new Date(u.now()-e).toISOString())
,k={edits:n.entries.peek().map(c),from:Z,to:j,cursor:null}
;try{for(r.value=U;r.value?.isDone===!1;){let n=await E(`POST /v1/admin/rules/backtest`,{body:k,timeoutMs:te})
;if(t!==_.current)return;let[i,Z]=[r.value,n.rules.find(t=>t.name===e)]
;k.cursor=n.cursor??null,r.value={total:i.total+n.conversations,matched:i.matched+(Z?.matched??0),answered:i.answered+(Z?.answered??0),examples:[...i.examples,...Z?.examples??[]].slice(0,H),progress:n.progress,isDone:!n.cursor}
}}catch(e){if(t!==_.current)return;r.value=null,i.value=ee(e,e=>e.code===`invalid_config`?B(`test.invalid`):T(e))
}}
,{total:d,matched:h,answered:g,examples:a,progress:v,isDone:o}=r.value??U
,b=r.value!==null&&!o
;return W(`div`,{class:`rule-test`,children:[W(`div`,{class:`row wrap`,children:[W(C,{small:!0,icon:K,onClick:b?N:k,children:B(b?`test.stop`:`test`)}),b&&W(`progress`,{"aria-label":B(`test`),value:v}),b&&W(`span`,{class:`soft`,children:B(`test.running`,{matched:h,total:d})}),W(`span`,{role:`status`,children:o&&B(`test.done`,{matched:h,count:d})})]}),W(`div`,{class:`row wrap`,children:a.map((e,t)=>W(`a`,{href:Z({view:`all`,open:e}),target:`_blank`,rel:`noopener`,children:B(`test.example`,{number:t+1})},e))}),g>0&&q(t.dismiss)&&W(M,{kind:`warning`,children:B(`test.answered`,{count:g})}),i.value&&W(M,{kind:`error`,children:i})]})}
var x=e=>e.split(/[,;，、]/).map(e=>e.trim()).filter(Boolean)
;function n(e){let t=p(``)
,n=J(e.value)
;return W(`input`,{...e.input,class:`field`,dir:`auto`,autocomplete:`off`,"aria-label":e.label,value:O(x(t.value),n)?t.value:n.join(`, `),onInput:({currentTarget:n})=>{t.value=n.value,ae(e,x(n.value))
}})}
function D(e,t){return l(e)?Object.fromEntries(Object.entries(e).map(([e,n])=>[e,t(String(n))])):e===void 0?e:t(String(e))}
function r(e){let{value:t,input:n,onChange:r}=e
,[i]=o((l(t)?Object.values(t):[t]).join(`
`))
;return W(`div`,{class:`admin-rows rule-reply`,children:[W(re,{...e,value:D(t,v),onChange:e=>r(D(e,a))}),W(b,{id:n.id??``,without:`agent`}),W(h,{text:i?g(`placeholder.unknown`,{text:i}):``})]})}
function oe(e){let t=A()
,{isNew:n,values:r}=d(ie)
,i=[B(`example.refunds.first`),B(`example.refunds.second`)]
,_=_=>{if(e.onChange(_),n&&i.includes(r?.title))for(let e
 of t.entries.peek())e.section===`rule`&&!e.base&&i.includes(e.values?.title)&&t.put(e,ne(e.values,`assign`,_))
}
;return W(s,{...e,onChange:_})}
async function Y(e,t){let n=L(`tag`,t)
,r=await Promise.all([t,n].map(e=>P(`tag`,{q:e})))
,i=I(r.flat(),e.entries.peek())(`tag`).find(e=>k(e.title)===k(t))
;if(i)return i.name;let _=await R(e,`tag`,n||`tag`)
;return e.put(_,{title:t}),_.name}
function se(e){let t=A()
,n=p(``)
,{error:r,run:i}=N(T)
,_=()=>n.value.trim()&&i(async()=>{let r=await Y(t,n.value.trim())
;e.onChange([...new Set([...J(e.value),r])]),n.value=``
})
;return W(`div`,{class:`admin-rows rule-tags`,children:[W(s,{...e}),W(`div`,{class:`row`,children:[W(`input`,{class:`field`,dir:`auto`,"aria-label":B(`tag.new`),placeholder:B(`tag.new`),value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:({key:e,isComposing:t})=>e===`Enter`&&!t&&_()}),W(C,{onClick:_,children:B(`tag.add`)})]}),W(h,{text:r.value})]})}
var X=`words from verified sender services channels has_tags lacks_tags assignment if`.split(` `)
,y=`add_tags remove_tags assign queue mention note say snooze dismiss set`.split(` `)
,ce=[`tag`,`agent`,`queue`,`channel`,`service`]
,Q=(e,t)=>new Intl.ListFormat(_.value,{type:t}).format(e)
,$=(...e)=>e.find(e=>Object.hasOwn(z,e))
;function le(e,t){let n=n=>Q(n.flatMap(n=>function(e,t,n){let r=G(S(`rule`),[e])
,i=t[e]
,_=$(`says.${e}`,`says.${e}.${String(i).toLowerCase()}`)
;if(!_||J(i).length===0||r[`x-kind`]===`boolean`&&!q(i))return[];let Z=V(r)[`x-section`]
;return[B(_,{value:Q(J(i).map(t=>Z?F(n,Z,String(t)):e===`words`?`“${t}”`:f(V(r),t)),X.includes(e)||e===`assign`?`disjunction`:`conjunction`)})]}(n,e,t)),`conjunction`)
,r=n(X)
,i=B($(`when.${String(e.when).toLowerCase()}`)??`when.message`)
;return B(r?`sentence.if`:`sentence`,{when:i,conditions:r,actions:n(y)||B(`says.nothing`)})}
export{oe as a,se as c,t as d,B as f,le as i,x as l,X as n,n as o,ce as r,r as s,y as t,Y as u};