import{Dr as e,Fr as t,Lr as n,Mr as r,Pr as i}from"./shared.js";import{J,Y as o,Z as s,f,nt as l,t as u}from"./words.js";import{r as d}from"./catalog.js";var c={view:`View`,"view.diagram":`Diagram`,"view.text":`Text`,text:`Steps as TOML`,line:`Line {line}`,unreadable:`The text has an error. Correct it under Text to see the diagram.`,undo:`Undo`,unused:`Not used by a service yet`,usedBy:`Used by {services}`,"usedBy.help":`The selected services run this flow in place of any other.`,diagram:`Diagram of the steps`,end:`End`,afterChat:`After the chat`,hasError:`Error`,unreachable:`Never runs`,"unreachable.about":{one:`Nothing leads to step {numbers}, so it never runs.`,other:`Nothing leads to steps {numbers}, so they never run.`},reached:`Trial is here`,add:`Add a step`,"add.first":`Add a step at the start`,"add.after":`Add a step after step {number}`,"add.branch":`Add a step for “{branch}” of step {number}`,"add.afterChat":`Add a step after the chat`,moveUp:`Move up`,moveDown:`Move down`,remove:`Remove step`,more:`More options`,required:`Fill in this field.`,noTarget:`Choose the step to continue with, or remove this one.`,nameTaken:`Choose a name that is not in use.`,answer:`Answer {number}`,"answer.new":`Add an answer`,placeholder:`Add a placeholder`,"placeholder.label":`Add a placeholder to {label}`,"action.say":`Message`,"action.say.detail":`Sends a text or a link.`,"action.ask":`Question`,"action.ask.detail":`Waits for an answer. Each can have a branch.`,"action.queue":`Team`,"action.queue.detail":`Connects the customer with an agent.`,"action.pass":`Condition`,"action.pass.detail":`Branches, for example by opening hours.`,"action.close":`Close chat`,"action.close.detail":`Sends a last message.`,"action.bot":`Bot`,"action.bot.detail":`Lets a bot answer.`,"action.set":`Tags and data`,"action.set.detail":`Stores facts for agents.`,"action.wait":`Wait`,"action.wait.detail":`Pauses the flow.`,"action.call":`Webhook`,"action.call.detail":`Calls another system.`,"action.mail":`Email`,"action.mail.detail":`Sends the transcript.`,"needs.queue":`Add a team first.`,"needs.hours":`Add opening hours first.`,"needs.bot":`Add a bot first, under Bots. It can answer from your articles.`,"needs.call":`Add a webhook first.`,"needs.mail":`Set up a mail server first.`,"needs.service":`Add a service first.`,jump:`Jump`,"jump.below":`The step below`,"jump.askAgain":`Ask again`,"jump.none":`No branch`,"jump.custom":`Another result of your bot`,"jump.add":`Add the result`,"exit.next":`Then`,"exit.rest":`Anything else`,"exit.unserved":`If no agent takes it`,"exit.skipped":`Otherwise`,"exit.closed":`Chat ends`,"result.other":`Not understood`,"result.answered":`Answered`,"result.left":`Customer has left`,"result.timeout":`Time limit reached`,"result.ask.timeout":`No answer in time`,"result.queue.timeout":`Waited too long`,"result.full":`Queue is full`,"result.solved":`Solved`,"result.agent":`Needs an agent`,"result.failed":`Bot failed`,"result.ok":`Succeeded`,"result.refused":`Rejected`,"result.done":`Done`,if:`If {condition}`,"if.always":`Always`,"if.custom":`Custom condition`,"if.open":`open ({name})`,"if.closed":`closed ({name})`,"if.unstaffed":`nobody is signed in for {name}`,"if.email":`the email address is known`,"if.noEmail":`the email address is unknown`,"if.identity":`the customer is signed in`,"if.served":`an agent took the chat`,"if.language":`the language is {name}`,"if.saved":`“{name}” is saved`,"if.equals":`“{name}” is “{answer}”`,"var.nick":`Customer's name`,"var.contact.email":`Customer's email`,"var.last_nick":`Agent's name`,"var.position":`Queue position`,"var.wait_minutes":`Minutes to wait`,"var.saved":`Saved: {name}`,"key.step":`Name in the history and in metrics`,"key.title":`Offer as a transfer target`,"key.if":`Run this step`,"key.within":`Time limit`,"key.template":`Channel template`,"key.next":`Continue with`,"key.say":`Message`,"key.to":`Visible to`,"key.url":`Link`,"key.set":`Values to save`,"key.add_tags":`Add tags`,"key.remove_tags":`Remove tags`,"key.of":`Tags apply to`,"key.ask":`Question`,"key.choices":`Answers`,"key.save":`Save the answer as`,"key.expect":`Kind of answer`,"key.retry":`Message if not understood`,"key.queue":`Team`,"key.priority":`Priority`,"key.prefer":`Preferred agent`,"key.announce":`Message while waiting`,"key.every":`Repeat the message every`,"key.bot":`Bot`,"key.skills":`Required skills`,"key.relax_every":`Relax skills every`,"key.overflow":`Overflow`,"key.prefer_for":`Wait for the preferred agent`,"key.call":`Webhook`,"key.send":`Values to send`,"key.keep":`Values to save from the response`,"key.mail":`Recipient`,"key.subject":`Subject`,"key.text":`Text above the transcript`,"key.wait":`Wait for`,"key.close":`Last message`,"help.title":`Agents can transfer a customer to this step under this label.`,"help.template":`The approved template that is sent instead when the reply window is closed.`,"help.choices":`Shown as buttons. Without answers, the customer types freely.`,"help.save":`Optional. Agents see it under this name, and later steps can use it.`,"help.set":`Add a name, and then enter its value.`,"help.send":`Add a name, and then enter its value.`,"help.keep":`Add a name, and then enter the path of its value in the response.`,"help.priority":`A higher number is served first. By default the team's priority.`,"help.prefer":`The sign-in name of the agent who gets the first offer.`,templates:`Start a new flow`,"template.simple":`Welcome`,"template.simple.detail":`Greets and queues the customer. A base for your own steps.`,"template.topics":`Route by topic`,"template.topics.detail":`A menu that chooses a team by the answer.`,"template.hours":`Closed notice`,"template.hours.detail":`Ends the chat outside your opening hours. For services that take no messages.`,"template.email":`Email address first`,"template.email.detail":`Asks for an address before the customer waits.`,"template.bot":`Bot first`,"template.bot.detail":`A bot answers, and agents take what it cannot solve.`,"template.survey":`Custom survey`,"template.survey.detail":`Asks for a rating and your own questions after the chat.`,"sample.hello":`Hello {{ nick }}!`,"sample.moment":`One moment, please.`,"sample.topic":`What is your question about?`,"sample.order":`An order`,"sample.invoice":`An invoice`,"sample.thanks":`Thank you.`,"sample.bye":`Thank you. Goodbye.`,"sample.sorry":`Sorry, nobody is available. Please try again later.`,"sample.closed":`We are closed. Please write to us during our opening hours.`,"sample.email":`What is your email address?`,"sample.stars":`How was the chat, from 1 (poor) to 5 (great)?`,"sample.solved":`Did we solve your problem?`,"sample.yes":`Yes`,"sample.no":`No`,trial:`Trial chat`,"trial.help":`Try the flow before you apply it. No agent or other system is contacted, and nothing is stored.`,"trial.start":`Start the trial`,"trial.restart":`Restart`,"trial.stop":`Stop`,"trial.circumstances":`Customer and time`,"trial.service":`Service`,"trial.anyService":`Automatic`,"trial.at":`Local time of the service`,"trial.language":`Customer's language`,"trial.signedIn":`The customer is signed in`,"trial.unstaffed":`No agent is signed in`,"trial.invalid":`The trial continues when the errors in your change are fixed.`,"trial.templateFailed":`A text or condition failed in step {error}`,"trial.later":`{time} later`,"trial.note":`Staff only:`,"trial.queued":`Waiting for the team {name}`,"trial.joined":`{name} joined`,"trial.saved":`Saved: {text}`,"trial.tagged":`Tagged: {text}`,"trial.closed":`The chat has ended`,"trial.write":`Write as the customer`,"trial.send":`Send`,"trial.accept":`Agent accepts`,"trial.end":`Agent finishes`,"trial.wait":`Let time pass`,"trial.respond":`The request succeeds`,"trial.reject":`The request fails`,"trial.bot":`Reply as the bot`,"trial.botText":`The bot's message`,"trial.botResult":`The bot's result`,"trial.botContinues":`Keeps talking`}
,p=t(c,{de:()=>i(()=>import(`./flow-de.js`),[],import.meta.url)})
,m=`closed`
,h=[`say`,`ask`,`queue`,`pass`,`close`,`bot`,`set`,`wait`,`call`,`mail`]
,g={say:[`say`,`url`],set:[`set`,`add_tags`,`remove_tags`]}
,_={ask:[`other`,`timeout`],queue:[`timeout`,`full`],bot:[`solved`,`agent`,`failed`,`timeout`],call:[`ok`,`refused`,`timeout`],mail:[`ok`,`refused`,`timeout`]}
,v=e=>String(e?.step??``)
,y=(e,t)=>e.findIndex(e=>v(e)===String(t))
,b=e=>J(e.choices).map(String)
,x=e=>h.find(t=>(g[t]??[t]).some(t=>t in e))??`pass`
,S=(e,t)=>y(e.slice(0,t+1),m)>=0
;function C(e){return[...new Set([..._[x(e)]??[],...Object.keys(o(e.on))])].filter(t=>!b(e).includes(t))}
var w=e=>b(e).length>0&&b(e).every(t=>s(e.on,t)!==void 0)
,T=e=>!(`next`in e)&&x(e)!==`close`&&!w(e)
;function E(e,t,n){let r=e[t]??{}
,i=(n===void 0?void 0:s(r.on,n))??r.next
;return{kind:n===void 0?`next`:`result`,result:n,from:t,to:i===void 0?t+1:y(e,i)}}
function D(e,t){let n=e[t]??{}
,r=`if`in n&&!T(n)?[{kind:`skipped`,from:t,to:t+1}]:[]
;if(x(n)===`close`){let n=y(e,m)
;return[{kind:`closed`,from:t,to:n<0?e.length:n},...r]}let i=new Set([...b(n),...Object.keys(o(n.on))])
,J=`next`in n||T(n)?[E(e,t)]:[]
;return[...[...i].map(n=>E(e,t,n)),...J,...r]}
function O(e,t=[]){let n=new Set(e.flatMap((e,n)=>n===0||`title`in e||[`closed`,...t].includes(v(e))?[n]:[]))
;for(let t
 of n){let r=e[t]
;if(r){for(let{to:r}
of D(e,t))n.add(r);
`within`in r&&x(r)===`ask`&&n.add(E(e,t,`timeout`).to)
}}return[...e.keys()].filter(e=>!n.has(e))}
function k(e,t){let n=y(e,m)
;return[...e.keys()].filter(e=>n<0||(t>=n?e>t:e<=n))}
function A(...e){let t=e.find(e=>Object.hasOwn(c,e))
;return t&&p(t)}
var j=e=>String(e).replace(/^(customer|staff|system)\./,``)
,M=e=>/^\w+\.[a-z_]\w*$/i.test(e)?e:`${e.split(`.`)[0]}[${JSON.stringify(j(e))}]`
;function N(e){return e.flatMap(({save:e,set:t,keep:n})=>[...J(e),...Object.keys({...o(t),...o(n)})]).map(String).filter(e=>e!==j(e))}
function P(e){let t=[`nick`,`contact.email`,`last_nick`,`position`,`wait_minutes`].map(e=>[p(`var.${e}`),e])
,n=N(e).map(e=>[p(`var.saved`,{name:j(e)}),M(e)])
;return new Map([...t,...n].map(([e,t])=>[`[${e}]`,`{{ ${t} }}`]))}
function F(e,t){return l(e)?Object.fromEntries(Object.entries(e).map(([e,n])=>[e,F(n,t)])):typeof e==`string`?t.reduce((e,[t,n])=>e.split(t).join(n),e):e}
var I=(e,t)=>F(e,[...P(t)].map(([e,t])=>[t,e]))
;function L({steps:t,catalog:n}){let i=new Map
;for(let{name:e,title:t}
of n(`hours`))i.set(`not open('${e}')`,p(`if.closed`,{name:t})).set(`open('${e}')`,p(`if.open`,{name:t}));
for(let{name:e,title:t}
of n(`queue`))i.set(`not queue('${e}').staffed`,p(`if.unstaffed`,{name:t}));
i.set(`contact.email`,p(`if.email`)).set(`not contact.email`,p(`if.noEmail`)).set(`identity`,p(`if.identity`)),i.set(`last_agent`,p(`if.served`));
for(let e
 of N(t)){let n=j(e)
;i.set(M(e),p(`if.saved`,{name:n}));
let r=t.filter(({save:t})=>t===e).flatMap(b)
;for(let t
 of r)i.set(`${M(e)} == ${JSON.stringify(t)}`,p(`if.equals`,{name:n,answer:t}))
}for(let t
 of r)i.set(`speaks('${t}')`,p(`if.language`,{name:e(t)}));
return i}
var R=e=>p(x(e)===`pass`&&!(`if`in e)?`jump`:`action.${x(e)}`)
;function z({steps:e,catalog:t},r){let i=x(r)
,s=r[i]??r.url??``
;if([`queue`,`bot`,`call`].includes(i))return d(t,i===`call`?`webhook`:i,String(s));if(i===`wait`)return s===`wrap-up`?u(s):f({"x-kind":`duration`},s);if(i===`set`)return[...Object.keys(o(s)).map(j),...J(r.add_tags)].join(`, `);let c=l(s)?s[n.value.slice(0,2)]??Object.values(s)[0]??``:s
;return String(I(c,e))}
var B=(e,t)=>b(e).includes(t)?t:A(`result.${x(e)}.${t}`,`result.${t}`)??t
;function V(e,{kind:t,result:n=``}){return t===`result`?B(e,n):t===`next`&&x(e)===`queue`?p(`exit.unserved`):p(t===`next`&&`on`in e?`exit.rest`:`exit.${t}`)}
var H=[`queue`,`hours`,`bot`,`webhook`,`mail`,`service`]
,U=[`simple`,`topics`,`hours`,`email`,`bot`,`survey`]
,W=e=>e?{say:p(`sample.thanks`)}:{close:p(`sample.bye`)}
;function G(e,t){let n=n=>t.catalog(n).map(({name:t})=>({[e]:t}))[0]
;return{say:{say:p(`sample.moment`)},ask:{ask:p(`sample.topic`),choices:[p(`sample.order`),p(`sample.invoice`)]},queue:n(`queue`),pass:{if:[...L(t).keys()][0]??``},close:W(!1),bot:n(`bot`),set:{set:{}},wait:{wait:`5s`},call:n(`webhook`),mail:n(`mail`)&&{if:`contact.email`,mail:`{{ contact.email }}`}}[e]}
var K=5
;function q(e,t){let n=t(`queue`).find(({name:t})=>t===e)
,r=n?[n,...t(`queue`).filter(({values:e})=>e.unit===n.values.unit)]:[]
,i=r.filter(({title:e},t)=>r.findIndex(t=>t.title===e)===t)
,J=[p(`sample.order`),p(`sample.invoice`)].map(t=>({title:t,name:e}))
,o=i.length>1?i.slice(0,K):J
,s=e=>e===0?`queue`:`queue-${e+1}`
;return[{step:`topic`,ask:p(`sample.topic`),choices:o.map(({title:e})=>e),save:`customer.topic`,within:`2m`,on:{...Object.fromEntries(o.map(({title:e},t)=>[e,s(t)])),timeout:`queue`}},...o.map(({name:e},t)=>({step:s(t),queue:e,...t<o.length-1&&{next:`sorry`}}))]}
function a(e,t){let[n,r,i]=[`queue`,`hours`,`bot`].map(e=>t(e)[0]?.name)
,J=t(`service`)[0]?.values.queue??n
;if(!J)return;let[o,s]=[{step:`hello`,say:p(`sample.hello`)},{step:`agents`,queue:J}]
,f={step:`sorry`,close:p(`sample.sorry`)}
;switch(e){case`simple`:return[o,s,f];case`topics`:return[...q(String(J),t),f];case`hours`:return r?[{step:`night`,if:`not open('${r}')`,close:p(`sample.closed`)},o,s,f]:void 0;case`email`:return[{step:`email`,if:`not contact.email`,ask:p(`sample.email`),save:`customer.email`,expect:`email`,within:`2m`},s,f];case`bot`:return i?[{step:`bot`,bot:i,on:{solved:`bye`}},s,f,{step:`bye`,...W(!1)}]:void 0;case`survey`:return[s,{step:m,if:`last_agent`,ask:p(`sample.stars`),choices:[`1`,`2`,`3`,`4`,`5`],save:`customer.stars`},{step:`solved`,if:`customer.stars`,ask:p(`sample.solved`),choices:[p(`sample.yes`),p(`sample.no`)],save:`customer.solved`}]}}
export{p as A,D as C,C as D,v as E,k as O,E as S,S as T,m as _,G as a,w as b,A as c,F as d,B as f,h as g,I as h,a as i,O as k,R as l,z as m,U as n,L as o,j as p,W as r,V as s,H as t,P as u,x as v,y as w,T as x,b as y};