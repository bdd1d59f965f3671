import{Br as D,Dr as W,E,Fr as e,Kt as i,Lr as a,Pr as y,U,Xr as c,Yn as ee,Yr as l,Zr as u,dt as d,it as K,rt as te,sr as M,vt as m,yn as h}from"./shared.js";import{t as g}from"./i18n.js";import{a as _,i as v,o,t as b}from"./PlaceholderButtons.js";import{G,J,S,V,a as T,f,g as ne,ot as re,q,rt as O,tt as k}from"./words.js";import{a as A,c as ie}from"./Link.js";import{t as j}from"./Notice.js";import{d as ae,h as oe,p,s}from"./Fields.js";import{n as se,r as P,t as F}from"./catalog.js";import{t as I}from"./name.js";import{i as L}from"./NewEntry.js";import{t as R}from"./Languages.js";var z={new:`New rule`,examples:`Start from an example`,"example.language":`Route by language`,"example.language.detail":`Sends customers who write in a language to their team, on every channel.`,"example.refunds":`Tag and share refunds`,"example.refunds.detail":`Two rules: one tags and shares by words, and one shares what reaches the inbox later.`,"example.refunds.first":`Tag refunds`,"example.refunds.second":`Share refunds`,"example.refunds.words":`refund, refunds, money back`,"example.refunds.tag":`Refund`,"example.share":`Share new conversations`,"example.share.detail":`Set a team’s assignment limit: its available members then get new conversations by themselves.`,"example.overdue":`Report overdue replies`,"example.overdue.detail":`Notifies a supervisor when a customer has waited too long.`,"example.overdue.title":`The reply to this customer is overdue`,"example.notices":`File a sender’s notices`,"example.notices.detail":`Closes email that needs no reply. It stays in the history.`,up:`Move {title} up`,down:`Move {title} down`,delete:`Delete {title}`,off:`Off`,if:`If`,"if.none":`Without conditions, the rule always applies.`,"if.add":`Add a condition`,do:`Then`,"do.add":`Add an action`,"do.help":`Tags work in every conversation, and so does moving to a team by language. The other actions work only in the inbox, and not in live chats.`,target:`See all reply targets, which decide when a reply is late`,"tag.new":`New tag`,"tag.add":`Add`,"when.message":`When a customer writes`,"when.entered":`When a conversation enters the inbox`,"when.unattended":`When the assignee has not replied in half the reply time`,"when.overdue":`When a reply is overdue`,sentence:`{when}: {actions}.`,"sentence.if":`{when}, if {conditions}: {actions}.`,"says.nothing":`do nothing yet`,"says.languages":`the customer’s language is {value}`,"says.words":`the message contains {value}`,"says.from":`it is from {value}`,"says.verified":`the sender is verified`,"says.sender.machine":`it is a newsletter or a no-reply notice`,"says.sender.person":`a person wrote it`,"says.services":`the service is {value}`,"says.channels":`the channel is {value}`,"says.has_tags":`it is tagged {value}`,"says.lacks_tags":`it is not tagged {value}`,"says.assignment.assigned":`it is assigned`,"says.assignment.unassigned":`it is unassigned`,"says.if":`the custom condition holds`,"says.add_tags":`tag it {value}`,"says.remove_tags":`untag {value}`,"says.assign":`assign it to {value}`,"says.queue":`move it to {value}`,"says.mention":`notify {value}`,"says.note":`add a note`,"says.say":`send an automatic reply`,"says.snooze":`snooze it for {value}`,"says.dismiss":`close it without a reply`,"says.set":`set conversation data`,test:`Try on last month`,"test.stop":`Stop`,"test.running":`{matched} of {total} conversations so far…`,"test.done":{one:`It would have matched {matched} of {count} conversation in the last 30 days.`,other:`It would have matched {matched} of {count} conversations in the last 30 days.`},"test.invalid":`Correct the errors in your changes first.`,"test.answered":{one:`A colleague answered {count} of them, which this rule would have closed.`,other:`Colleagues answered {count} of them, which this rule would have closed.`},"test.example":`Example {number}`}
,B=e(z,{de:()=>y(()=>import(`./rules-de.js`),[],import.meta.url)})
,w=2592e6
,H=10
,N={total:0,matched:0,answered:0,examples:[],progress:0,isDone:!1}
;function t({name:e,rule:t}){let n=A()
,r=D(null)
,a=D(``)
,y=c(0)
,l=()=>{y.current+=1,r.value=null,a.value=``
}
;u(()=>l,[JSON.stringify(t)]);
let d=async()=>{l();
let t=y.current
,[i=``,U=``]=[w,0].map(e=>new Date(M.now()-e).toISOString())
,c={edits:n.entries.peek().map(ie),from:i,to:U,cursor:null}
;try{for(r.value=N;r.value?.isDone===!1;){let n=await ee(`POST /v1/admin/rules/backtest`,{body:c,timeoutMs:ne})
;if(t!==y.current)return;let[i,a]=[r.value,n.rules.find(t=>t.name===e)]
;c.cursor=n.cursor??null,r.value={total:i.total+n.conversations,matched:i.matched+(a?.matched??0),answered:i.answered+(a?.answered??0),examples:[...i.examples,...a?.examples??[]].slice(0,H),progress:n.progress,isDone:!n.cursor}
}}catch(e){if(t!==y.current)return;r.value=null,a.value=te(e,e=>e.code===`invalid_config`?B(`test.invalid`):T(e))
}}
,{total:K,matched:g,answered:_,examples:v,progress:o,isDone:b}=r.value??N
,G=r.value!==null&&!b
;return h(`div`,{class:`rule-test`,children:[h(`div`,{class:`row wrap`,children:[h(m,{small:!0,icon:i,onClick:G?l:d,children:B(G?`test.stop`:`test`)}),G&&h(`progress`,{"aria-label":B(`test`),value:o}),G&&h(`span`,{class:`soft`,children:B(`test.running`,{matched:g,total:K})}),h(`span`,{role:`status`,children:b&&B(`test.done`,{matched:g,count:K})})]}),h(`div`,{class:`row wrap`,children:v.map((e,t)=>h(`a`,{href:U({view:`all`,open:e}),target:`_blank`,rel:`noopener`,children:B(`test.example`,{number:t+1})},e))}),_>0&&q(t.dismiss)&&h(j,{kind:`warning`,children:B(`test.answered`,{count:_})}),a.value&&h(j,{kind:`error`,children:a})]})}
var x=e=>e.split(/[,;，、]/).map(e=>e.trim()).filter(Boolean)
;function n(e){let t=D(``)
,n=J(e.value)
;return h(`input`,{...e.input,class:`field`,dir:`auto`,autocomplete:`off`,"aria-label":e.label,value:O(x(t.value),n)?t.value:n.join(`, `),onInput:({currentTarget:n})=>{t.value=n.value,p(e,x(n.value))
}})}
var r=e=>h(R,{...e,codes:J(e.value).map(String),onChange:t=>p(e,t)})
;function C(e,t){return k(e)?Object.fromEntries(Object.entries(e).map(([e,n])=>[e,t(String(n))])):e===void 0?e:t(String(e))}
function ce(e){let{value:t,input:n,onChange:r}=e
,[i]=o((k(t)?Object.values(t):[t]).join(`
`))
;return h(`div`,{class:`admin-rows rule-reply`,children:[h(ae,{...e,value:C(t,v),onChange:e=>r(C(e,_))}),h(b,{id:n.id??``,without:`agent`}),h(d,{text:i?g(`placeholder.unknown`,{text:i}):``})]})}
function le(e){let t=A()
,{isNew:n,values:r}=l(oe)
,i=[B(`example.refunds.first`),B(`example.refunds.second`)]
,a=a=>{if(e.onChange(a),n&&i.includes(r?.title))for(let e
 of t.entries.peek())e.section===`rule`&&!e.base&&i.includes(e.values?.title)&&t.put(e,re(e.values,`assign`,a))
}
;return h(s,{...e,onChange:a})}
async function Y(e,t){let n=I(`tag`,t)
,r=await Promise.all([t,n].map(e=>se(`tag`,{q:e})))
,i=F(r.flat(),e.entries.peek())(`tag`).find(e=>E(e.title)===E(t))
;if(i)return i.name;let a=await L(e,`tag`,n||`tag`)
;return e.put(a,{title:t}),a.name}
function ue(e){let t=A()
,n=D(``)
,{error:r,run:i}=K(T)
,a=()=>n.value.trim()&&i(async()=>{let r=await Y(t,n.value.trim())
;e.onChange([...new Set([...J(e.value),r])]),n.value=``
})
;return h(`div`,{class:`admin-rows rule-tags`,children:[h(s,{...e}),h(`div`,{class:`row`,children:[h(`input`,{class:`field`,dir:`auto`,"aria-label":B(`tag.new`),placeholder:B(`tag.new`),value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:({key:e,isComposing:t})=>e===`Enter`&&!t&&a()}),h(m,{onClick:a,children:B(`tag.add`)})]}),h(d,{text:r.value})]})}
var X=`languages words from verified sender services channels has_tags lacks_tags assignment if`.split(` `)
,Z=`add_tags remove_tags assign queue mention note say snooze dismiss set`.split(` `)
,de=[`tag`,`agent`,`queue`,`channel`,`service`]
,Q=(e,t)=>new Intl.ListFormat(a.value,{type:t}).format(e)
,$=(...e)=>e.find(e=>Object.hasOwn(z,e))
;function et(e,t){let n=n=>Q(n.flatMap(n=>function(e,t,n){let r=G(S(`rule`),[e])
,i=t[e]
,a=$(`says.${e}`,`says.${e}.${String(i).toLowerCase()}`)
;if(!a||J(i).length===0||r[`x-kind`]===`boolean`&&!q(i))return[];let y=V(r)[`x-section`]
;return[B(a,{value:Q(J(i).map(t=>y?P(n,y,String(t)):e===`languages`?W(String(t)):e===`words`?`“${t}”`:f(V(r),t)),X.includes(e)||e===`assign`?`disjunction`:`conjunction`)})]}(n,e,t)),`conjunction`)
,r=n(X)
,i=B($(`when.${String(e.when).toLowerCase()}`)??`when.message`)
;return B(r?`sentence.if`:`sentence`,{when:i,conditions:r,actions:n(Z)||B(`says.nothing`)})}
export{le as a,ce as c,Y as d,t as f,et as i,ue as l,X as n,n as o,B as p,de as r,r as s,Z as t,x as u};