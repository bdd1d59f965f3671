import{$t as e,En as t,Gr as n,Tt as r,Wr as i,Xr as a,Z as o,_r as s,ar as c,dt as l,ft as u,k as d,oi as f,qr as p,ui as m,vt as h}from"./shared.js";import{B as g,K as _,W as v,a as y,f as b,g as x,nt as S,q as C,x as w}from"./words.js";import{a as T,c as E}from"./Link.js";import{t as D}from"./Notice.js";import{f as O,s as k}from"./Fields.js";import{n as A,r as j,t as M}from"./catalog.js";import{t as N}from"./name.js";import{i as P}from"./NewEntry.js";var F={new:`New rule`,examples:`Start from an example`,"example.refunds":`Tag and share refunds`,"example.refunds.detail":`Two rules: one tags by words, and one shares what has the tag.`,"example.refunds.first":`Tag refunds`,"example.refunds.second":`Share refunds`,"example.refunds.words":`refund, refunds, money back`,"example.refunds.tag":`Refund`,"example.share":`Share new conversations`,"example.share.detail":`Gives each new conversation in the inbox to one of several colleagues.`,"example.overdue":`Report overdue replies`,"example.overdue.detail":`Notifies a supervisor when a customer has waited too long.`,"example.notices":`File a sender’s notices`,"example.notices.detail":`Closes email that needs no reply. It stays in the history.`,up:`Move {title} up`,down:`Move {title} down`,delete:`Delete {title}`,off:`Off`,if:`If`,"if.none":`Without conditions, the rule always applies.`,"if.add":`Add a condition`,do:`Then`,"do.add":`Add an action`,"do.help":`Tags work in every conversation. The other actions work in the team inbox, and not in live chats.`,"tag.new":`New tag`,"tag.add":`Add`,"when.message":`When a customer writes`,"when.entered":`When a conversation enters the inbox`,"when.unattended":`When the assignee has not replied in half the reply time`,"when.overdue":`When a reply is overdue`,sentence:`{when}: {actions}.`,"sentence.if":`{when}, if {conditions}: {actions}.`,"says.nothing":`do nothing yet`,"says.words":`the message contains {value}`,"says.from":`it is from {value}`,"says.verified":`the sender is verified`,"says.sender.machine":`it is a newsletter or a no-reply notice`,"says.sender.person":`a person wrote it`,"says.services":`the service is {value}`,"says.channels":`the channel is {value}`,"says.has_tags":`it is tagged {value}`,"says.lacks_tags":`it is not tagged {value}`,"says.assignment.assigned":`it is assigned`,"says.assignment.unassigned":`it is unassigned`,"says.if":`the custom condition holds`,"says.add_tags":`tag it {value}`,"says.remove_tags":`untag {value}`,"says.assign":`assign it to {value}`,"says.queue":`move it to {value}`,"says.mention":`notify {value}`,"says.note":`add a note`,"says.say":`send an automatic reply`,"says.snooze":`snooze it for {value}`,"says.dismiss":`close it without a reply`,"says.set":`set conversation data`,test:`Try on last month`,"test.stop":`Stop`,"test.running":`{matched} of {total} conversations so far…`,"test.done":{one:`It would have matched {matched} of {count} conversation in the last 30 days.`,other:`It would have matched {matched} of {count} conversations in the last 30 days.`},"test.invalid":`Correct the errors in your changes first.`,"test.answered":{one:`A colleague answered {count} of them, which this rule would have closed.`,other:`Colleagues answered {count} of them, which this rule would have closed.`},"test.example":`Example {number}`}
,I=n(F,{de:()=>i(()=>import(`./rules-de.js`),[],import.meta.url)})
,L=2592e6
,R=10
,z={total:0,matched:0,answered:0,examples:[],progress:0,isDone:!1}
;function B({name:n,rule:i}){let u=T()
,d=a(null)
,p=a(``)
,h=f(0)
,g=()=>{h.current+=1,d.value=null,p.value=``
}
;m(()=>g,[JSON.stringify(i)]);
let v=async()=>{g();
let e=h.current
,[t=``,r=``]=[L,0].map(e=>new Date(s.now()-e).toISOString())
,i={edits:u.entries.peek().map(E),from:t,to:r,cursor:null}
;try{for(d.value=z;d.value?.isDone===!1;){let t=await c(`POST /v1/admin/rules/backtest`,{body:i,timeoutMs:x})
;if(e!==h.current)return;let[r,a]=[d.value,t.rules.find(e=>e.name===n)]
;i.cursor=t.cursor??null,d.value={total:r.total+t.conversations,matched:r.matched+(a?.matched??0),answered:r.answered+(a?.answered??0),examples:[...r.examples,...a?.examples??[]].slice(0,R),progress:t.progress,isDone:!t.cursor}
}}catch(t){if(e!==h.current)return;d.value=null,p.value=l(t,e=>e.code===`invalid_config`?I(`test.invalid`):y(e))
}}
,{total:b,matched:S,answered:C,examples:w,progress:O,isDone:k}=d.value??z
,A=d.value!==null&&!k
;return t(`div`,{class:`rule-test`,children:[t(`div`,{class:`row wrap`,children:[t(r,{small:!0,icon:e,onClick:A?g:v,children:I(A?`test.stop`:`test`)}),A&&t(`progress`,{"aria-label":I(`test`),value:O}),A&&t(`span`,{class:`soft`,children:I(`test.running`,{matched:S,total:b})}),t(`span`,{role:`status`,children:k&&I(`test.done`,{matched:S,count:b})})]}),t(`div`,{class:`row wrap`,children:w.map((e,n)=>t(`a`,{href:o({view:`all`,open:e}),target:`_blank`,rel:`noopener`,children:I(`test.example`,{number:n+1})},e))}),C>0&&_(i.dismiss)&&t(D,{kind:`warning`,children:I(`test.answered`,{count:C})}),p.value&&t(D,{kind:`error`,children:p})]})}
var V=e=>e.split(/[,;，、]/).map(e=>e.trim()).filter(Boolean)
;function H(e){let n=a(``)
,r=C(e.value)
;return t(`input`,{...e.input,class:`field`,dir:`auto`,autocomplete:`off`,"aria-label":e.label,value:S(V(n.value),r)?n.value:r.join(`, `),onInput:({currentTarget:t})=>{n.value=t.value,O(e,V(t.value))
}})}
async function U(e,t){let n=N(`tag`,t)
,r=await Promise.all([t,n].map(e=>A(`tag`,{q:e})))
,i=M(r.flat(),e.entries.peek())(`tag`).find(e=>d(e.title)===d(t))
;if(i)return i.name;let a=await P(e,`tag`,n||`tag`)
;return e.put(a,{title:t}),a.name}
function W(e){let n=T()
,i=a(``)
,{error:o,run:s}=u(y)
,c=()=>i.value.trim()&&s(async()=>{let t=await U(n,i.value.trim())
;e.onChange([...new Set([...C(e.value),t])]),i.value=``
})
;return t(`div`,{class:`admin-rows rule-tags`,children:[t(k,{...e}),t(`div`,{class:`row`,children:[t(`input`,{class:`field`,dir:`auto`,"aria-label":I(`tag.new`),placeholder:I(`tag.new`),value:i.value,onInput:({currentTarget:e})=>i.value=e.value,onKeyDown:({key:e,isComposing:t})=>e===`Enter`&&!t&&c()}),t(r,{onClick:c,children:I(`tag.add`)})]}),t(h,{text:o.value})]})}
var G=`words from verified sender services channels has_tags lacks_tags assignment if`.split(` `)
,K=`add_tags remove_tags assign queue mention note say snooze dismiss set`.split(` `)
,q=[`tag`,`agent`,`queue`,`channel`,`service`]
,J=(e,t)=>new Intl.ListFormat(p.value,{type:t}).format(e)
,Y=(...e)=>e.find(e=>Object.hasOwn(F,e))
;function X(e,t,n){let r=v(w(`rule`),[e])
,i=t[e]
,a=Y(`says.${e}`,`says.${e}.${String(i).toLowerCase()}`)
;if(!a||C(i).length===0||r[`x-kind`]===`boolean`&&!_(i))return[];let o=g(r)[`x-section`]
;return[I(a,{value:J(C(i).map(t=>o?j(n,o,String(t)):e===`words`?`“${t}”`:b(g(r),t)),G.includes(e)||e===`assign`?`disjunction`:`conjunction`)})]}
function Z(e,t){let n=n=>J(n.flatMap(n=>X(n,e,t)),`conjunction`)
,r=n(G)
,i=I(Y(`when.${String(e.when).toLowerCase()}`)??`when.message`)
;return I(r?`sentence.if`:`sentence`,{when:i,conditions:r,actions:n(K)||I(`says.nothing`)})}
export{H as a,U as c,Z as i,B as l,G as n,W as o,q as r,V as s,K as t,I as u};