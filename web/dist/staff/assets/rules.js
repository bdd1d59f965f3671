import{Br as k,Dr as W,E,Fr as e,Kt as i,Lr as a,Pr as b,U,Xn as c,Xr as l,Yr as u,Zr as d,dt as f,it as M,rt as ee,sr as m,vt as h,yn as g}from"./shared.js";import{t as _}from"./i18n.js";import{a as v,i as y,o,t as x}from"./PlaceholderButtons.js";import{G,J,Q as te,S,V,a as K,f as ne,g as re,nt as D,ot as O,q}from"./words.js";import{a as A,c as ie}from"./Link.js";import{t as j}from"./Notice.js";import{d as ae,h as oe,p,s}from"./Fields.js";import{n as se,r as P,t as F}from"./catalog.js";import{t as I}from"./name.js";import{i as L}from"./NewEntry.js";import{t as R}from"./Languages.js";var z={new:`New rule`,examples:`Start from an example`,"example.language":`Route by language`,"example.language.detail":`Sends customers who write in a language to their team, on every channel.`,"example.refunds":`Tag and share refunds`,"example.refunds.detail":`Two rules: one tags and shares by words, and one shares what reaches the inbox later.`,"example.refunds.first":`Tag refunds`,"example.refunds.second":`Share refunds`,"example.refunds.words":`refund, refunds, money back`,"example.refunds.tag":`Refund`,"example.share":`Share new conversations`,"example.share.detail":`Set a team’s assignment limit: its available members then get new conversations by themselves.`,"example.overdue":`Report overdue replies`,"example.overdue.detail":`Notifies a supervisor when a customer has waited too long.`,"example.overdue.title":`The reply to this customer is overdue`,"example.notices":`File a sender’s notices`,"example.notices.detail":`Closes email that needs no reply. It stays in the history.`,up:`Move {title} up`,down:`Move {title} down`,delete:`Delete {title}`,off:`Off`,if:`If`,"if.none":`Without conditions, the rule always applies.`,"if.add":`Add a condition`,do:`Then`,"do.add":`Add an action`,"do.help":`Tags work in every conversation, and so does moving to a team by language. The other actions work only in the inbox, and not in live chats.`,target:`See all reply targets, which decide when a reply is late`,"tag.new":`New tag`,"tag.add":`Add`,"when.message":`When a customer writes`,"when.entered":`When a conversation enters the inbox`,"when.unattended":`When the assignee has not replied in half the reply time`,"when.overdue":`When a reply is overdue`,sentence:`{when}: {actions}.`,"sentence.if":`{when}, if {conditions}: {actions}.`,"says.nothing":`do nothing yet`,"says.languages":`the customer’s language is {value}`,"says.words":`the message contains {value}`,"says.from":`it is from {value}`,"says.verified":`the sender is verified`,"says.sender.machine":`it is a newsletter or a no-reply notice`,"says.sender.person":`a person wrote it`,"says.services":`the service is {value}`,"says.channels":`the channel is {value}`,"says.has_tags":`it is tagged {value}`,"says.lacks_tags":`it is not tagged {value}`,"says.assignment.assigned":`it is assigned`,"says.assignment.unassigned":`it is unassigned`,"says.if":`the custom condition holds`,"says.add_tags":`tag it {value}`,"says.remove_tags":`untag {value}`,"says.assign":`assign it to {value}`,"says.queue":`move it to {value}`,"says.mention":`notify {value}`,"says.note":`add a note`,"says.say":`send an automatic reply`,"says.snooze":`snooze it for {value}`,"says.dismiss":`close it without a reply`,"says.set":`set conversation data`,test:`Try on last month`,"test.stop":`Stop`,"test.running":`{matched} of {total} conversations so far…`,"test.done":{one:`It would have matched {matched} of {count} conversation in the last 30 days.`,other:`It would have matched {matched} of {count} conversations in the last 30 days.`},"test.invalid":`Correct the errors in your changes first.`,"test.answered":{one:`A colleague answered {count} of them, which this rule would have closed.`,other:`Colleagues answered {count} of them, which this rule would have closed.`},"test.example":`Example {number}`}
,B=e(z,{de:()=>b(()=>import(`./rules-de.js`),[],import.meta.url)})
,T=2592e6
,H=10
,N={total:0,matched:0,answered:0,examples:[],progress:0,isDone:!1}
;function t({name:e,rule:t}){let n=A()
,r=k(null)
,a=k(``)
,b=l(0)
,u=()=>{b.current+=1,r.value=null,a.value=``
}
;d(()=>u,[JSON.stringify(t)]);
let f=async()=>{u();
let t=b.current
,[i=``,U=``]=[T,0].map(e=>new Date(m.now()-e).toISOString())
,l={edits:n.entries.peek().map(ie),from:i,to:U,cursor:null}
;try{for(r.value=N;r.value?.isDone===!1;){let n=await c(`POST /v1/admin/rules/backtest`,{body:l,timeoutMs:re})
;if(t!==b.current)return;let[i,a]=[r.value,n.rules.find(t=>t.name===e)]
;l.cursor=n.cursor??null,r.value={total:i.total+n.conversations,matched:i.matched+(a?.matched??0),answered:i.answered+(a?.answered??0),examples:[...i.examples,...a?.examples??[]].slice(0,H),progress:n.progress,isDone:!n.cursor}
}}catch(e){if(t!==b.current)return;r.value=null,a.value=ee(e,e=>e.code===`invalid_config`?B(`test.invalid`):K(e))
}}
,{total:M,matched:_,answered:v,examples:y,progress:o,isDone:x}=r.value??N
,G=r.value!==null&&!x
;return g(`div`,{class:`rule-test`,children:[g(`div`,{class:`row wrap`,children:[g(h,{small:!0,icon:i,onClick:G?u:f,children:B(G?`test.stop`:`test`)}),G&&g(`progress`,{"aria-label":B(`test`),value:o}),G&&g(`span`,{class:`soft`,children:B(`test.running`,{matched:_,total:M})}),g(`span`,{role:`status`,children:x&&B(`test.done`,{matched:_,count:M})})]}),g(`div`,{class:`row wrap`,children:y.map((e,t)=>g(`a`,{href:U({view:`all`,open:e}),target:`_blank`,rel:`noopener`,children:B(`test.example`,{number:t+1})},e))}),v>0&&q(t.dismiss)&&g(j,{kind:`warning`,children:B(`test.answered`,{count:v})}),a.value&&g(j,{kind:`error`,children:a})]})}
var w=e=>e.split(/[,;，、]/).map(e=>e.trim()).filter(Boolean)
;function n(e){let t=k(``)
,n=J(e.value)
;return g(`input`,{...e.input,class:`field`,dir:`auto`,autocomplete:`off`,"aria-label":e.label,value:te(w(t.value),n)?t.value:n.join(`, `),onInput:({currentTarget:n})=>{t.value=n.value,p(e,w(n.value))
}})}
var r=e=>g(R,{...e,codes:J(e.value).map(String),onChange:t=>p(e,t)})
;function C(e,t){return D(e)?Object.fromEntries(Object.entries(e).map(([e,n])=>[e,t(String(n))])):e===void 0?e:t(String(e))}
function ce(e){let{value:t,input:n,onChange:r}=e
,[i]=o((D(t)?Object.values(t):[t]).join(`
`))
;return g(`div`,{class:`admin-rows rule-reply`,children:[g(ae,{...e,value:C(t,y),onChange:e=>r(C(e,v))}),g(x,{id:n.id??``,without:`agent`}),g(f,{text:i?_(`placeholder.unknown`,{text:i}):``})]})}
function le(e){let t=A()
,{isNew:n,values:r}=u(oe)
,i=[B(`example.refunds.first`),B(`example.refunds.second`)]
,a=a=>{if(e.onChange(a),n&&i.includes(r?.title))for(let e
 of t.entries.peek())e.section===`rule`&&!e.base&&i.includes(e.values?.title)&&t.put(e,O(e.values,`assign`,a))
}
;return g(s,{...e,onChange:a})}
async function Y(e,t){let n=I(`tag`,t)
,r=await Promise.all([t,n].map(e=>se(`tag`,{q:e})))
,i=F(r.flat(),e.entries.peek())(`tag`).find(e=>E(e.title)===E(t))
;if(i)return i.name;let a=await L(e,`tag`,n||`tag`)
;return e.put(a,{title:t}),a.name}
function ue(e){let t=A()
,n=k(``)
,{error:r,run:i}=M(K)
,a=()=>n.value.trim()&&i(async()=>{let r=await Y(t,n.value.trim())
;e.onChange([...new Set([...J(e.value),r])]),n.value=``
})
;return g(`div`,{class:`admin-rows rule-tags`,children:[g(s,{...e}),g(`div`,{class:`row`,children:[g(`input`,{class:`field`,dir:`auto`,"aria-label":B(`tag.new`),placeholder:B(`tag.new`),value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:({key:e,isComposing:t})=>e===`Enter`&&!t&&a()}),g(h,{onClick:a,children:B(`tag.add`)})]}),g(f,{text:r.value})]})}
var X=`languages words from verified sender services channels has_tags lacks_tags assignment if`.split(` `)
,Z=`add_tags remove_tags assign queue mention note say snooze dismiss set`.split(` `)
,de=[`tag`,`agent`,`queue`,`channel`,`service`]
,Q=(e,t)=>new Intl.ListFormat(a.value,{type:t}).format(e)
,$=(...e)=>e.find(e=>Object.hasOwn(z,e))
;function et(e,t){let n=n=>Q(n.flatMap(n=>function(e,t,n){let r=G(S(`rule`),[e])
,i=t[e]
,a=$(`says.${e}`,`says.${e}.${String(i).toLowerCase()}`)
;if(!a||J(i).length===0||r[`x-kind`]===`boolean`&&!q(i))return[];let b=V(r)[`x-section`]
;return[B(a,{value:Q(J(i).map(t=>b?P(n,b,String(t)):e===`languages`?W(String(t)):e===`words`?`“${t}”`:ne(V(r),t)),X.includes(e)||e===`assign`?`disjunction`:`conjunction`)})]}(n,e,t)),`conjunction`)
,r=n(X)
,i=B($(`when.${String(e.when).toLowerCase()}`)??`when.message`)
;return B(r?`sentence.if`:`sentence`,{when:i,conditions:r,actions:n(Z)||B(`says.nothing`)})}
export{le as a,ce as c,w as d,t as f,et as i,ue as l,X as n,n as o,B as p,de as r,r as s,Z as t,Y as u};