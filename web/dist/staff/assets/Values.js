import{En as e,Hr as t,Vr as n,wr as r}from"./shared.js";var i=t({yes:`Yes`,no:`No`,optional:`optional`,"hint.lines":`one per line`,"hint.json":`as JSON`,"invalid.number":`Enter a number such as 1250 or 12.50, without a separator for thousands.`,"invalid.json":`Enter valid JSON, such as {"zip": "10115"}.`,bound:`Added by Holdfast`,result:`Response`,cut:`The response was too long. This is its beginning.`,"step.proposed":`Requested by {name}`,"step.confirmed":`Confirmed by the customer`,"step.approved":`Approved by {name}`,"step.happened":`{name} found that it went through`,"step.not_happened":`{name} found that it did not go through`,"stage.customer":`Waiting for the customer to confirm`,"stage.approval":`Waiting for approval`,"stage.running":`Waiting for the other system`,"stage.ok":`Done`,"stage.refused":`Failed`,"stage.declined":`Declined`,"stage.expired":`Expired`,"stage.unknown":`Unclear whether it went through`,"stage.happened":`Went through`,"stage.not_happened":`Did not go through`,"why.response":`the other system rejected it`,"why.invalid":`the bot’s request was invalid`,"why.not_sent":`the other system could not be reached`,"why.no_response":`no clear answer`,"why.customer":`the customer said no`,"why.other_message":`the customer wrote something else`,"why.staff":`not approved`,"why.abandoned":`nobody decided in time`,"why.changed":`its settings or data changed`,"why.restored":`a backup was restored`,"why.earlier_unknown":`first record whether an action in this customer’s earlier conversation went through`,actions:`Actions`,"run.read":`Look up`,"run.write":`Run now`,"run.warning":`This will change data in another system:`,"run.review":`Review`,"run.repeat":`Already done in this conversation:`,"run.sending":`Sending…`,cancel:`Cancel`,approval:`Approval needed: {title}`,"approval.confirmed":`The customer has confirmed it. Nothing happens until you approve.`,"approval.unconfirmed":`A bot has proposed it. Nothing happens until you approve.`,"approval.repeat":`This was already done in this conversation. If you approve, it is done again.`,"approval.since":`The customer has written since. Read that first.`,approve:`Approve`,decline:`Decline`,unknown:`Did it go through? {title}`,"unknown.hint":`The other system gave no clear answer, and Holdfast will not try again. Check there, and record what you find.`,happened:`It went through`,notHappened:`It did not go through`,notYours:`The agent who takes this conversation decides.`,"error.action_open":`Another action has not finished yet.`,"error.action_unresolved":`First record whether the earlier action went through.`,"error.no_proposal":`This has already been decided, or has expired.`,"error.no_action":`This action no longer exists.`,test:`Try this action`,"test.read":`This sends a real request, with the saved settings.`,"test.write":`This shows what would happen, with the saved settings. Nothing is sent.`,"test.bound":`{name} (normally added by Holdfast)`,"test.go":`Try`,"test.ok":`The other system answered in {time} ms.`,"test.refused":`The other system rejected the request.`,"test.failed":`The other system gave no clear answer: {error}`,"test.question":`A bot first asks the customer: “{question}”`,"test.approval":`A bot needs an agent’s approval for these values.`,"test.noApproval":`A bot needs no approval for these values.`,"test.request":`The request`},{de:()=>n(()=>import(`./actions-de.js`),[],import.meta.url)})
,a=e=>typeof e==`object`&&!!e&&!Array.isArray(e)
,o=e=>a(e)?e:{}
,s=e=>typeof e==`string`?e:``
,c=e=>r(e.replace(/([a-z])([A-Z])(?=[a-z])/g,(e,t,n)=>`${t} ${n.toLowerCase()}`))
,l=8
;function u(e,t,n=0){let{$ref:r,allOf:i,anyOf:a,oneOf:c,...d}=o(e)
,f=s(r).split(`/`).slice(1).reduce((e,t)=>Object(e)[t.replaceAll(`~1`,`/`).replaceAll(`~0`,`~`)],t)
,p=[r?f:[],i??[],a??[],c??[]].flat().map(o).filter(e=>e.type!==`null`)
,m=p.length===1&&n<l?u(p[0],t,n+1):{}
,h=(p.length>0?p:[d]).map(e=>e.const)
,g={...m,...!h.includes(void 0)&&{enum:h},...d}
,_=[g.type].flat().filter(e=>e!==`null`)
;return _.length===1?{...g,type:_[0]}:g}
function d({type:e,items:t},n){return e===`string`?`text`:e===`number`||e===`integer`?`number`:e===`array`&&u(t,n).type===`string`?`lines`:`json`}
function f(e){let t=o(e)
,{properties:n,required:r}=t
,i=o(n)
,a=Array.isArray(r)?r:[]
;return[...new Set([...a,...Object.keys(i)])].map(e=>{let n=u(i[e],t)
,r=Array.isArray(n.enum)?n.enum:n.type===`boolean`?[!0,!1]:[]
;return{name:e,label:s(o(i[e]).title)||c(e),help:s(n.description),isRequired:a.includes(e),kind:r.length>0?`choice`:d(n,t),choices:r,schema:n}})}
var p=/^(?!-?[1-9]\d{0,2},\d{3}$)-?(\d+|\d*[.,]\d+)$/
;function m({kind:e,choices:t},n){if(e===`text`)return n;if(e===`choice`)return t[Number(n)];if(e===`lines`)return n.split(`
`).flatMap(e=>e.trim()||[]);if(e!==`number`||p.test(n))try{return JSON.parse(e===`number`?String(Number(n.replace(`,`,`.`))):n,(e,t)=>{if(typeof t==`number`&&Math.abs(t)>2**53-1)throw RangeError();return t})}catch{}}
function h(e,t){let n=e.filter(({name:e})=>t(e).trim()).map(e=>[e.name,m(e,t(e.name).trim())])
;return{args:Object.fromEntries(n),invalid:n.filter(([,e])=>e===void 0).map(([e])=>e)}}
function g(e,{needs_approval:t}){switch(e.step){case`proposed`:return e.needs_confirmation?`customer`:t?`approval`:`running`;case`confirmed`:return t?`approval`:`running`;case`approved`:case`started`:return`running`;case`ended`:return e.outcome;case`resolved`:return e.happened?`happened`:`not_happened`}}
function _(e){let t=new Map
;for(let n
 of e){if(n.type!==`action`)continue;let e=n.step===`proposed`?{proposed:n}:t.get(n.proposal)
,r=e&&g(n,e.proposed)
;r&&t.set(n.proposal,{...e,stage:r,...n.step===`ended`&&{ended:n}})
}return[...t.values()]}
function v(e){try{return JSON.parse(e,(e,t,n)=>typeof t==`number`?n?.source??t:t)}catch{return e}}
var y=3
;function b(e){return typeof e==`boolean`?i(e?`yes`:`no`):e===null||e===``?`–`:(typeof e==`string`?e:JSON.stringify(e)).replace(/[\u202a-\u202e\u2066-\u2069]/g,e=>`\\u${e.charCodeAt(0).toString(16)}`)}
function x({value:t,labels:n,depth:r=0}){if(r>=y||!(a(t)||Array.isArray(t)))return e(`bdi`,{class:`action-value`,children:b(t)});if(Array.isArray(t))return e(`ul`,{class:`action-list`,children:t.map((t,n)=>e(`li`,{children:e(x,{value:t,depth:r+1})},n))});let i=[...new Set([...n?.keys()??[],...Object.keys(t)])].filter(e=>Object.hasOwn(t,e))
;return e(`dl`,{class:`action-values`,children:i.map(i=>e(`div`,{children:[e(`dt`,{children:n?.get(i)??b(c(i))}),e(`dd`,{children:e(x,{value:t[i],depth:r+1})})]},i))})}
export{c as a,i as c,_ as i,b as n,f as o,v as r,h as s,x as t};