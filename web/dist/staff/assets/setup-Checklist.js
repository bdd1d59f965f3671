import{En as e,Ft as t,Gr as n,Gt as r,Q as i,Tr as a,Tt as o,Wr as s,Xr as c,Zn as l,ar as u,di as d,et as f,ft as p,nr as m,oi as h,pt as g,rr as _,ui as v,vt as y,wt as ee}from"./shared.js";import{A as te,D as ne,M as b,O as x,S,_ as C,a as re,at as w,b as T,d as E,g as D,k as O,lt as k,nt as A,q as j,r as M,x as N}from"./words.js";import{a as ie,c as P,t as F}from"./Link.js";import{t as I}from"./Loaded.js";import{n as L}from"./Consequences.js";import{h as R,t as z}from"./Fields.js";import{i as B,n as V,r as H}from"./NewEntry.js";import{n as U,t as W}from"./progress.js";import{t as G}from"./Invite.js";import{a as K,i as q,n as J,r as ae,s as oe,t as se}from"./Preview.js";var Y=n({note:`Set-up checklist`,save:`Save and continue`,continue:`Continue`,finish:`Finish`,done:`(done)`,company:`Company and hours`,"company.title":`Welcome to Holdfast`,"company.about":`Four short steps lead to your first chat. You can change everything later.`,"company.name":`Company name`,"company.hours":`Chat is open`,"company.always":`At any time`,"company.weekly":`During set hours`,"company.away":`When you are closed or nobody is available, customers can leave a message.`,"company.queue":`Support`,"company.change":`Change the name or the hours of {name}`,team:`Team`,"team.title":`Who answers chats?`,"team.about":`Invite your colleagues now, or start alone and add them later. Customers see these names; select one to change it.`,"team.import":`Import a spreadsheet`,widget:`Widget`,"widget.title":`Make the widget yours`,"widget.about":`The preview shows what customers see on your website.`,test:`Test chat`,"test.title":`Answer your first chat`,"test.about":`Play both sides. This is a real chat, and it appears in your reports.`,"test.available":`Open the inbox in a second tab, and make yourself available.`,"test.desk":`Open the inbox`,"test.ask":`Come back, and ask a question in the widget on this page.`,"test.hours":`Outside your opening hours, it waits until you open.`,"test.answer":`In the inbox, accept the chat and reply.`,"test.done":`Your first chat has reached an agent.`,"test.frame":`Your widget`,next:`Set up next:`,"test.website":`Add it to your website`},{de:()=>s(()=>import(`./setup-de.js`),[],import.meta.url)})
,X=(e,t)=>({...e,values:t,conflicts:[]})
;async function ce(e){let t=e.filter(({base:e,values:t})=>!A(e,t)).map(P)
;if(t.length===0)return[];let n={"If-Match":String(Math.min(...e.map(({version:e})=>e)))}
,r={header:n,body:{edits:t,note:Y(`note`)},timeoutMs:D}
,{errors:i}=await u(`POST /v1/admin/config/changes`,{...r,query:{dry_run:!0}})
;if(i.length>0)return i;let o=await u(`POST /v1/admin/config/changes`,{...r,header:{...n,"Idempotency-Key":a()}})
;return O(o.version),[]}
function Z(e,t){let n=c([])
,{busy:r,error:i,run:a}=p(re)
;return{submit:r=>{r.preventDefault(),a(async()=>{n.value=await te(ce(await e())),n.value.length===0&&(U.value=t)
})
},errors:n.value,isBusy:r.value,problem:i.value}}
var Q=`support`
;async function le(e,t,n,r){let[i,a,o,s,c,l]=await Promise.all([S({section:`agent`,name:_.peek()?.agent??``}),S({section:`queue`,name:Q}),B(e,`service`,Q),B(e,`hours`,`office`),b({section:`reports`,name:``}),x(`unit`,{limit:1})])
,u=String(a.base?.unit??j(i.base?.units)[0]??l.entries[0]?.name)
,d={title:t,unit:u,queue:Q,...r&&{hours:s.name}}
,f=[X(a,a.base??{...await V(e,`queue`,Q,Y(`company.queue`)),unit:u}),X(o,{...await V(e,`service`,o.name,t),...d})]
;if(r&&f.push(X(s,n)),ne.peek()>=3&&f.push(X(c,{zone:n.zone??`UTC`,...c.base})),T(`unit`)===1){let e=await b({section:`unit`,name:u})
;f.push(X(e,{...e.base,title:t}))
}if(j(i.base?.roles).includes(`agent`)){let e=[...new Set([...j(i.base?.queues),Q])]
;f.push(X(i,{capacity:3,...i.base,queues:e}))
}return f}
function ue(){let t=ie()
,n=c(``)
,r=c(!1)
,i=c(H())
,{submit:a,errors:s,isBusy:l,problem:u}=Z(()=>le(t,n.value.trim(),i.value,r.value),`team`)
,d=[...new Map(s.map(e=>[e.key,e])).values()]
,f=t=>e(R.Provider,{value:{section:`hours`,isNew:!0,errors:d,warnings:[]},children:e(z,{schema:N(`hours`),path:[],only:[t],value:i.value,base:void 0,onChange:e=>i.value=e})})
;return e(`form`,{class:`admin-fields`,onSubmit:a,children:[e(`div`,{class:`admin-field`,children:[e(`div`,{class:`name`,children:[e(`label`,{for:`company`,children:Y(`company.name`)}),e(`span`,{class:`soft small-text`,children:k(`form.required`)})]}),e(`div`,{children:e(`div`,{class:`control`,children:e(`input`,{id:`company`,class:`field`,dir:`auto`,required:!0,pattern:`.*\\S.*`,autocomplete:`organization`,onInput:({currentTarget:e})=>n.value=e.value})})})]}),f(`zone`),e(`div`,{class:`admin-field`,role:`radiogroup`,"aria-labelledby":`company-hours`,children:[e(`span`,{class:`name`,id:`company-hours`,children:Y(`company.hours`)}),e(`div`,{children:[e(`div`,{class:`admin-checks`,children:[!1,!0].map(t=>e(`label`,{class:`admin-check`,children:[e(`input`,{type:`radio`,name:`hours`,checked:r.value===t,onChange:()=>r.value=t}),Y(t?`company.weekly`:`company.always`)]},t))}),e(`p`,{class:`admin-notes`,children:Y(`company.away`)})]})]}),r.value&&f(`open`),e(L,{kind:`error`,findings:d.filter(({key:e})=>e!==`zone`&&e!==`open`),entries:[]}),e(y,{text:u}),e(`div`,{class:`row`,children:e(o,{primary:!0,type:`submit`,disabled:l,children:Y(`save`)})})]})}
var de=8
;function $({service:t}){let{entries:n=[],total:r=0}=g(()=>x(`agent`,{limit:de}),``,C.value).data.value??{}
;return e(d,{children:[e(`ul`,{class:`admin-rows`,children:[n.map(({name:t,values:n})=>{let r=M({section:`agent`,name:t,values:n})
;return e(`li`,{class:`row`,children:[e(ee,{name:r}),e(F,{to:{section:`agent`,name:t},children:r}),t!==r&&e(`span`,{class:`soft cut`,children:t})]},t)}),r>n.length&&e(`li`,{class:`soft`,children:k(`words.more`,{count:r-n.length})})]}),e(`div`,{class:`row wrap`,children:[e(G,{values:{units:[String(t.base?.unit)],queues:[String(t.base?.queue)]}}),e(F,{class:`button`,to:{page:`import`},children:Y(`team.import`)})]}),e(`div`,{class:`row`,children:e(o,{primary:!0,onClick:()=>U.value=`widget`,children:Y(`continue`)})})]})}
function et({service:t}){let n=c(t.base?.appearance)
,r=w(t.base,`appearance`,n.value)
,{submit:i,errors:a,isBusy:s,problem:l}=Z(async()=>[X(t,r)],`test`)
;return e(`div`,{class:`service-columns`,children:[e(`form`,{onSubmit:i,children:[e(R.Provider,{value:{section:`service`,isNew:!0,errors:a,warnings:[],controls:oe},children:e(z,{schema:N(`service`),path:[],only:[`appearance`],value:r,base:t.base,onChange:e=>n.value=e.appearance})}),e(L,{kind:`error`,findings:a.filter(({key:e})=>!e?.startsWith(`appearance.`)),entries:[t]}),e(y,{text:l}),e(`div`,{class:`row`,children:e(o,{primary:!0,type:`submit`,disabled:s,children:Y(`save`)})})]}),e(J,{name:t.name,values:r})]})}
function tt({service:{name:n,base:i},isDone:a}){let s=K(n)
;return e(`div`,{class:`service-columns`,children:[e(`div`,{children:[e(`ol`,{class:`setup-instructions`,children:[e(`li`,{children:[e(`p`,{children:Y(`test.available`)}),e(`a`,{class:`button`,href:f(`admin`,`inbox`).href,target:`holdfast-desk`,children:[e(r,{}),Y(`test.desk`)]})]}),e(`li`,{children:[Y(`test.ask`),` `,i?.hours&&e(F,{to:{section:`service`,name:n,field:`hours`},children:Y(`test.hours`)})]}),e(`li`,{children:Y(`test.answer`)})]}),e(`p`,{class:`row`,role:`status`,children:[a&&e(t,{}),a&&e(`b`,{children:Y(`test.done`)})]}),e(`h3`,{children:Y(`test.website`)}),e(ae,{service:n}),e(`div`,{class:`row`,children:e(o,{primary:a,onClick:()=>U.value=null,children:Y(`finish`)})})]}),s?e(`div`,{class:`service-preview`,children:[e(`b`,{class:`row`,children:Y(`test.frame`)}),e(q,{title:Y(`test.frame`),address:s,message:{holdfast:`shown`,on:!0}})]}):e(se,{})]})}
async function nt(){let{version:e,entries:t}=await x(`service`)
,n=t.find(({name:e})=>e===`support`)??t[0]
;return{service:n&&{section:`service`,name:n.name,version:e,base:n.values}}}
function rt(e){let t=g(async()=>{if(!e||!m.peek())return!1;let{records:t}=await l(`GET /v1/records`,{query:{service:e,limit:20}})
;return t.some(({agents:e})=>e.length>0)},e)
;return v(()=>{let e=()=>void(t.data.peek()||t.load())
,n=({data:t})=>[`unread`,`talking`].includes(t?.holdfast)&&e()
,r=new AbortController
;return document.addEventListener(`visibilitychange`,e,r),addEventListener(`message`,n,r),()=>r.abort()},[t]),t.data.value??!1}
function it(){return e(I,{resource:g(nt,``,C.value),children:({service:t})=>e(at,{service:t})})}
function at({service:n}){let r=n&&U.value||`company`
,i=rt(n?.name??``)
,a=e=>W.indexOf(r)>e
,o={company:!!n,team:T(`agent`)>1||a(1),widget:!!n?.base?.appearance||a(2),test:i}
,s=h(null)
;return v(()=>{document.activeElement===document.body&&s.current?.focus()
},[r]),e(d,{children:[e(`ol`,{class:`setup-steps`,children:W.map((i,a)=>e(`li`,{children:e(`button`,{type:`button`,"aria-current":i===r?`step`:void 0,disabled:!n,onClick:()=>U.value=i,children:[e(`span`,{class:`face ${o[i]?`ours`:``}`,"aria-hidden":`true`,children:o[i]?e(t,{}):a+1}),Y(i),` `,o[i]&&e(`span`,{class:`unseen`,children:Y(`done`)})]})},i))}),e(`div`,{class:`setup-heading`,children:[e(`h2`,{ref:s,tabIndex:-1,children:Y(`${r}.title`)}),e(`p`,{class:`soft`,children:Y(`${r}.about`)})]}),!n&&e(ue,{}),n&&r===`company`&&e(F,{to:{section:`service`,name:n.name},children:Y(`company.change`,{name:M(n)})}),n&&r===`team`&&e($,{service:n}),n&&r===`widget`&&e(et,{service:n}),n&&r===`test`&&e(tt,{service:n,isDone:i}),r===`test`&&e(ot,{})]})}
function ot(){return e(`p`,{class:`row wrap`,children:[e(`b`,{children:Y(`next`)}),[`channel`,`mail`,`tag`].map(t=>e(F,{to:{section:t},children:E(t)},t)),e(`a`,{href:`${i(`responses`)}?tab=articles`,children:k(`nav.articles`)})]})}
export{it as default};