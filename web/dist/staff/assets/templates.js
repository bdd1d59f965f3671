import{Hr as e,Vr as t,Wr as n}from"./shared.js";import{J as l,Y as i,Z as a,f,t as s,tt as c}from"./words.js";import{r}from"./catalog.js";var u={view:`View`,"view.diagram":`Diagram`,"view.text":`Text`,text:`Steps as TOML`,line:`Line {line}`,unreadable:`The text has an error. Correct it under Text to see the diagram.`,undo:`Undo`,unused:`Not used by a service yet`,usedBy:`Used by {services}`,"usedBy.help":`The selected services run this flow in place of any other.`,diagram:`Diagram of the steps`,end:`End`,afterChat:`After the chat`,hasError:`Error`,reached:`Trial is here`,add:`Add a step`,"add.first":`Add a step at the start`,"add.after":`Add a step after step {number}`,"add.branch":`Add a step for “{branch}” of step {number}`,"add.afterChat":`Add a step after the chat`,moveUp:`Move up`,moveDown:`Move down`,remove:`Remove step`,more:`More options`,required:`Fill in this field.`,noTarget:`Choose the step to continue with, or remove this one.`,nameTaken:`Choose a name that is not in use.`,answer:`Answer {number}`,"answer.new":`Add an answer`,placeholder:`Add a placeholder`,"placeholder.label":`Add a placeholder to {label}`,"action.say":`Message`,"action.say.detail":`Sends a text or a link.`,"action.ask":`Question`,"action.ask.detail":`Waits for an answer. Each can have a branch.`,"action.queue":`Queue`,"action.queue.detail":`Connects the customer with an agent.`,"action.pass":`Condition`,"action.pass.detail":`Branches, for example by opening hours.`,"action.close":`Close chat`,"action.close.detail":`Sends a last message.`,"action.bot":`Bot`,"action.bot.detail":`Lets a bot answer.`,"action.set":`Tags and data`,"action.set.detail":`Stores facts for agents.`,"action.wait":`Wait`,"action.wait.detail":`Pauses the flow.`,"action.call":`Webhook`,"action.call.detail":`Calls another system.`,"action.mail":`Email`,"action.mail.detail":`Sends the transcript.`,"needs.queue":`Add a queue first.`,"needs.hours":`Add opening hours first.`,"needs.bot":`Add a bot first, under Bots. It can answer from your articles.`,"needs.call":`Add a webhook first.`,"needs.mail":`Set up a mail server first.`,"needs.service":`Add a service first.`,jump:`Jump`,"jump.below":`The step below`,"jump.askAgain":`Ask again`,"jump.none":`No branch`,"jump.custom":`Another result of your bot`,"jump.add":`Add the result`,"exit.next":`Then`,"exit.rest":`Anything else`,"exit.unserved":`If no agent takes it`,"exit.skipped":`Otherwise`,"exit.closed":`Chat ends`,"result.other":`Not understood`,"result.answered":`Answered`,"result.left":`Customer has left`,"result.timeout":`Time limit reached`,"result.ask.timeout":`No answer in time`,"result.queue.timeout":`Waited too long`,"result.full":`Queue is full`,"result.solved":`Solved`,"result.agent":`Needs an agent`,"result.failed":`Bot failed`,"result.ok":`Succeeded`,"result.refused":`Rejected`,"result.done":`Done`,if:`If {condition}`,"if.always":`Always`,"if.custom":`Custom condition`,"if.open":`open ({name})`,"if.closed":`closed ({name})`,"if.unstaffed":`nobody is signed in for {name}`,"if.email":`the email address is known`,"if.noEmail":`the email address is unknown`,"if.identity":`the customer is signed in`,"if.served":`an agent took the chat`,"if.saved":`“{name}” is saved`,"if.equals":`“{name}” is “{answer}”`,"var.nick":`Customer's name`,"var.contact.email":`Customer's email`,"var.last_nick":`Agent's name`,"var.position":`Queue position`,"var.wait_minutes":`Minutes to wait`,"var.saved":`Saved: {name}`,"key.step":`Name in the history and in metrics`,"key.title":`Offer as a transfer target`,"key.if":`Run this step`,"key.within":`Time limit`,"key.template":`Channel template`,"key.next":`Continue with`,"key.say":`Message`,"key.to":`Visible to`,"key.url":`Link`,"key.set":`Values to save`,"key.add_tags":`Add tags`,"key.remove_tags":`Remove tags`,"key.of":`Tags apply to`,"key.ask":`Question`,"key.choices":`Answers`,"key.save":`Save the answer as`,"key.expect":`Kind of answer`,"key.retry":`Message if not understood`,"key.queue":`Queue`,"key.priority":`Priority`,"key.prefer":`Preferred agent`,"key.announce":`Message while waiting`,"key.every":`Repeat the message every`,"key.bot":`Bot`,"key.skills":`Required skills`,"key.relax_every":`Relax skills every`,"key.overflow":`Overflow`,"key.prefer_for":`Wait for the preferred agent`,"key.call":`Webhook`,"key.send":`Values to send`,"key.keep":`Values to save from the response`,"key.mail":`Recipient`,"key.subject":`Subject`,"key.text":`Text above the transcript`,"key.wait":`Wait for`,"key.close":`Last message`,"help.title":`Agents can transfer a customer to this step under this label.`,"help.template":`The approved template that is sent instead when the reply window is closed.`,"help.choices":`Shown as buttons. Without answers, the customer types freely.`,"help.save":`Optional. Agents see it under this name, and later steps can use it.`,"help.set":`Add a name, and then enter its value.`,"help.send":`Add a name, and then enter its value.`,"help.keep":`Add a name, and then enter the path of its value in the response.`,"help.priority":`A higher number is served first. By default the queue's priority.`,"help.prefer":`The sign-in name of the agent who gets the first offer.`,templates:`Start a new flow`,"template.simple":`Welcome`,"template.simple.detail":`Greets and queues the customer. A base for your own steps.`,"template.topics":`Route by topic`,"template.topics.detail":`A menu that chooses a queue by the answer.`,"template.hours":`Closed notice`,"template.hours.detail":`Ends the chat outside your opening hours. For services that take no messages.`,"template.email":`Email address first`,"template.email.detail":`Asks for an address before the customer waits.`,"template.bot":`Bot first`,"template.bot.detail":`A bot answers, and agents take what it cannot solve.`,"template.survey":`Custom survey`,"template.survey.detail":`Asks for a rating and your own questions after the chat.`,"sample.hello":`Hello {{ nick }}!`,"sample.moment":`One moment, please.`,"sample.topic":`What is your question about?`,"sample.order":`An order`,"sample.invoice":`An invoice`,"sample.thanks":`Thank you.`,"sample.bye":`Thank you. Goodbye.`,"sample.sorry":`Sorry, nobody is available. Please try again later.`,"sample.closed":`We are closed. Please write to us during our opening hours.`,"sample.email":`What is your email address?`,"sample.stars":`How was the chat, from 1 (poor) to 5 (great)?`,"sample.solved":`Did we solve your problem?`,"sample.yes":`Yes`,"sample.no":`No`,trial:`Trial chat`,"trial.help":`Try the flow before you apply it. No agent or other system is contacted, and nothing is stored.`,"trial.start":`Start the trial`,"trial.restart":`Restart`,"trial.stop":`Stop`,"trial.circumstances":`Customer and time`,"trial.service":`Service`,"trial.anyService":`Automatic`,"trial.at":`Local time of the service`,"trial.language":`Customer's language`,"trial.signedIn":`The customer is signed in`,"trial.unstaffed":`No agent is signed in`,"trial.invalid":`The trial continues when the errors in your change are fixed.`,"trial.templateFailed":`A text or condition failed in step {error}`,"trial.later":`{time} later`,"trial.note":`Staff only:`,"trial.queued":`Waiting in the queue {name}`,"trial.joined":`{name} joined`,"trial.saved":`Saved: {text}`,"trial.tagged":`Tagged: {text}`,"trial.closed":`The chat has ended`,"trial.write":`Write as the customer`,"trial.send":`Send`,"trial.accept":`Agent accepts`,"trial.end":`Agent finishes`,"trial.wait":`Let time pass`,"trial.respond":`The request succeeds`,"trial.reject":`The request fails`,"trial.bot":`Reply as the bot`,"trial.botText":`The bot's message`,"trial.botResult":`The bot's result`,"trial.botContinues":`Keeps talking`}
,d=e(u,{de:()=>t(()=>import(`./flow-de.js`),[],import.meta.url)})
,o=`closed`
,p=[`say`,`ask`,`queue`,`pass`,`close`,`bot`,`set`,`wait`,`call`,`mail`]
,m={say:[`say`,`url`],set:[`set`,`add_tags`,`remove_tags`]}
,h={ask:[`other`,`timeout`],queue:[`timeout`,`full`],bot:[`solved`,`agent`,`failed`,`timeout`],call:[`ok`,`refused`,`timeout`],mail:[`ok`,`refused`,`timeout`]}
,g=e=>String(e?.step??``)
,_=(e,t)=>e.findIndex(e=>g(e)===String(t))
,v=e=>l(e.choices).map(String)
,y=e=>p.find(t=>(m[t]??[t]).some(t=>t in e))??`pass`
,b=(e,t)=>_(e.slice(0,t+1),o)>=0
;function x(e){return[...new Set([...h[y(e)]??[],...Object.keys(i(e.on))])].filter(t=>!v(e).includes(t))}
var S=e=>v(e).length>0&&v(e).every(t=>a(e.on,t)!==void 0)
,C=e=>!(`next`in e)&&y(e)!==`close`&&!S(e)
;function w(e,t,n){let l=e[t]??{}
,i=(n===void 0?void 0:a(l.on,n))??l.next
;return{kind:n===void 0?`next`:`result`,result:n,from:t,to:i===void 0?t+1:_(e,i)}}
function T(e,t){let n=e[t]??{}
,l=`if`in n&&!C(n)?[{kind:`skipped`,from:t,to:t+1}]:[]
;if(y(n)===`close`){let n=_(e,o)
;return[{kind:`closed`,from:t,to:n<0?e.length:n},...l]}let a=new Set([...v(n),...Object.keys(i(n.on))])
,f=`next`in n||C(n)?[w(e,t)]:[]
;return[...[...a].map(n=>w(e,t,n)),...f,...l]}
function E(e,t){let n=_(e,o)
;return[...e.keys()].filter(e=>n<0||(t>=n?e>t:e<=n))}
function D(...e){let t=e.find(e=>Object.hasOwn(u,e))
;return t&&d(t)}
var O=e=>String(e).replace(/^(customer|staff|system)\./,``)
,k=e=>/^\w+\.[a-z_]\w*$/i.test(e)?e:`${e.split(`.`)[0]}[${JSON.stringify(O(e))}]`
;function A(e){return e.flatMap(({save:e,set:t,keep:n})=>[...l(e),...Object.keys({...i(t),...i(n)})]).map(String).filter(e=>e!==O(e))}
function j(e){let t=[`nick`,`contact.email`,`last_nick`,`position`,`wait_minutes`].map(e=>[d(`var.${e}`),e])
,n=A(e).map(e=>[d(`var.saved`,{name:O(e)}),k(e)])
;return new Map([...t,...n].map(([e,t])=>[`[${e}]`,`{{ ${t} }}`]))}
function M(e,t){return c(e)?Object.fromEntries(Object.entries(e).map(([e,n])=>[e,M(n,t)])):typeof e==`string`?t.reduce((e,[t,n])=>e.split(t).join(n),e):e}
var N=(e,t)=>M(e,[...j(t)].map(([e,t])=>[t,e]))
;function P({steps:e,catalog:t}){let n=new Map
;for(let{name:e,title:l}
of t(`hours`))n.set(`not open('${e}')`,d(`if.closed`,{name:l})).set(`open('${e}')`,d(`if.open`,{name:l}));
for(let{name:e,title:l}
of t(`queue`))n.set(`not queue('${e}').staffed`,d(`if.unstaffed`,{name:l}));
n.set(`contact.email`,d(`if.email`)).set(`not contact.email`,d(`if.noEmail`)).set(`identity`,d(`if.identity`)),n.set(`last_agent`,d(`if.served`));
for(let t
 of A(e)){let l=O(t)
;n.set(k(t),d(`if.saved`,{name:l}));
let i=e.filter(({save:e})=>e===t).flatMap(v)
;for(let e
 of i)n.set(`${k(t)} == ${JSON.stringify(e)}`,d(`if.equals`,{name:l,answer:e}))
}return n}
var F=e=>d(y(e)===`pass`&&!(`if`in e)?`jump`:`action.${y(e)}`)
;function I({steps:e,catalog:t},a){let u=y(a)
,d=a[u]??a.url??``
;if([`queue`,`bot`,`call`].includes(u))return r(t,u===`call`?`webhook`:u,String(d));if(u===`wait`)return d===`wrap-up`?s(d):f({"x-kind":`duration`},d);if(u===`set`)return[...Object.keys(i(d)).map(O),...l(a.add_tags)].join(`, `);let o=c(d)?d[n.value.slice(0,2)]??Object.values(d)[0]??``:d
;return String(N(o,e))}
var L=(e,t)=>v(e).includes(t)?t:D(`result.${y(e)}.${t}`,`result.${t}`)??t
;function R(e,{kind:t,result:n=``}){return t===`result`?L(e,n):t===`next`&&y(e)===`queue`?d(`exit.unserved`):d(t===`next`&&`on`in e?`exit.rest`:`exit.${t}`)}
var z=[`queue`,`hours`,`bot`,`webhook`,`mail`,`service`]
,B=[`simple`,`topics`,`hours`,`email`,`bot`,`survey`]
,V=e=>e?{say:d(`sample.thanks`)}:{close:d(`sample.bye`)}
;function H(e,t){let n=n=>t.catalog(n).map(({name:t})=>({[e]:t}))[0]
;return{say:{say:d(`sample.moment`)},ask:{ask:d(`sample.topic`),choices:[d(`sample.order`),d(`sample.invoice`)]},queue:n(`queue`),pass:{if:[...P(t).keys()][0]??``},close:V(!1),bot:n(`bot`),set:{set:{}},wait:{wait:`5s`},call:n(`webhook`),mail:n(`mail`)&&{if:`contact.email`,mail:`{{ contact.email }}`}}[e]}
var U=5
;function W(e,t){let n=t(`queue`).find(({name:t})=>t===e)
,l=n?[n,...t(`queue`).filter(({values:e})=>e.unit===n.values.unit)]:[]
,i=l.filter(({title:e},t)=>l.findIndex(t=>t.title===e)===t)
,a=[d(`sample.order`),d(`sample.invoice`)].map(t=>({title:t,name:e}))
,f=i.length>1?i.slice(0,U):a
,s=e=>e===0?`queue`:`queue-${e+1}`
;return[{step:`topic`,ask:d(`sample.topic`),choices:f.map(({title:e})=>e),save:`customer.topic`,within:`2m`,on:{...Object.fromEntries(f.map(({title:e},t)=>[e,s(t)])),timeout:`queue`}},...f.map(({name:e},t)=>({step:s(t),queue:e,...t<f.length-1&&{next:`sorry`}}))]}
function G(e,t){let[n,l,i]=[`queue`,`hours`,`bot`].map(e=>t(e)[0]?.name)
,a=t(`service`)[0]?.values.queue??n
;if(!a)return;let[f,s]=[{step:`hello`,say:d(`sample.hello`)},{step:`agents`,queue:a}]
,c={step:`sorry`,close:d(`sample.sorry`)}
;switch(e){case`simple`:return[f,s,c];case`topics`:return[...W(String(a),t),c];case`hours`:return l?[{step:`night`,if:`not open('${l}')`,close:d(`sample.closed`)},f,s,c]:void 0;case`email`:return[{step:`email`,if:`not contact.email`,ask:d(`sample.email`),save:`customer.email`,expect:`email`,within:`2m`},s,c];case`bot`:return i?[{step:`bot`,bot:i,on:{solved:`bye`}},s,c,{step:`bye`,...V(!1)}]:void 0;case`survey`:return[s,{step:o,if:`last_agent`,ask:d(`sample.stars`),choices:[`1`,`2`,`3`,`4`,`5`],save:`customer.stars`},{step:`solved`,if:`customer.stars`,ask:d(`sample.solved`),choices:[d(`sample.yes`),d(`sample.no`)],save:`customer.solved`}]}}
export{T as C,x as D,g as E,E as O,w as S,b as T,o as _,H as a,S as b,D as c,N as d,M as f,p as g,I as h,G as i,d as k,F as l,O as m,B as n,P as o,L as p,V as r,R as s,z as t,j as u,y as v,_ as w,C as x,v as y};