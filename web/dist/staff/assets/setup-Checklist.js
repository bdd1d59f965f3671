import{En as e,Ft as t,Gt as n,Q as r,Tt as i,Ur as a,Wr as o,Xn as s,Yr as c,ai as l,et as u,ft as d,ir as f,li as p,nr as m,pt as h,tr as g,ui as _,vt as v,wr as y,wt as ee}from"./shared.js";import{A as te,D as ne,M as b,O as x,S,_ as C,a as w,at as T,b as E,d as D,g as O,k,lt as A,nt as j,q as M,r as N,x as P}from"./words.js";import{a as re,c as ie,t as F}from"./Link.js";import{t as I}from"./Loaded.js";import{n as L}from"./Consequences.js";import{p as R,t as z}from"./Fields.js";import{a as B,i as V,n as H}from"./NewEntry.js";import{n as U,t as W}from"./progress.js";import{t as G}from"./Invite.js";import{a as K,i as q,n as J,r as Y,s as ae,t as oe}from"./Preview.js";var X=o({note:`Set-up checklist`,save:`Save and continue`,continue:`Continue`,finish:`Finish`,done:`(done)`,company:`Company and hours`,"company.title":`Welcome to Holdfast`,"company.about":`Four short steps lead to your first chat. You can change everything later.`,"company.name":`Company name`,"company.hours":`Chat is open`,"company.always":`At any time`,"company.weekly":`During set hours`,"company.away":`When you are closed or nobody is available, customers can leave a message.`,"company.queue":`Support`,"company.change":`Change the name or the hours of {name}`,team:`Team`,"team.title":`Who answers chats?`,"team.about":`Invite your colleagues now, or start alone and add them later. Customers see these names; select one to change it.`,"team.import":`Import a spreadsheet`,widget:`Widget`,"widget.title":`Make the widget yours`,"widget.about":`The preview shows what customers see on your website.`,test:`Test chat`,"test.title":`Answer your first chat`,"test.about":`Play both sides. This is a real chat, and it appears in your reports.`,"test.available":`Open the inbox in a second tab, and make yourself available.`,"test.desk":`Open the inbox`,"test.ask":`Come back, and ask a question in the widget on this page.`,"test.hours":`Outside your opening hours, it waits until you open.`,"test.answer":`In the inbox, accept the chat and reply.`,"test.done":`Your first chat has reached an agent.`,"test.frame":`Your widget`,next:`Set up next:`,"test.website":`Add it to your website`},{de:()=>a(()=>import(`./setup-de.js`),[],import.meta.url)})
,Z=(e,t)=>({...e,values:t,conflicts:[]})
;async function se(e){let t=e.filter(({base:e,values:t})=>!j(e,t)).map(ie)
;if(t.length===0)return[];let n={"If-Match":String(Math.min(...e.map(({version:e})=>e)))}
,r={header:n,body:{edits:t,note:X(`note`)},timeoutMs:O}
,{errors:i}=await f(`POST /v1/admin/config/changes`,{...r,query:{dry_run:!0}})
;if(i.length>0)return i;let a=await f(`POST /v1/admin/config/changes`,{...r,header:{...n,"Idempotency-Key":y()}})
;return k(a.version),[]}
function Q(e,t){let n=c([])
,{busy:r,error:i,run:a}=d(w)
;return{submit:r=>{r.preventDefault(),a(async()=>{n.value=await te(se(await e())),n.value.length===0&&(U.value=t)
})
},errors:n.value,isBusy:r.value,problem:i.value}}
var $=`support`
;async function ce(e,t,n,r){let[i,a,o,s,c,l]=await Promise.all([S({section:`agent`,name:m.peek()?.agent??``}),S({section:`queue`,name:$}),B(e,`service`,$),B(e,`hours`,`office`),b({section:`reports`,name:``}),x(`unit`,{limit:1})])
,u=String(a.base?.unit??M(i.base?.units)[0]??l.entries[0]?.name)
,d={title:t,unit:u,queue:$,...r&&{hours:s.name}}
,f=[Z(a,a.base??{...await H(e,`queue`,$,X(`company.queue`)),unit:u}),Z(o,{...await H(e,`service`,o.name,t),...d})]
;if(r&&f.push(Z(s,n)),ne.peek()>=3&&f.push(Z(c,{zone:n.zone??`UTC`,...c.base})),E(`unit`)===1){let e=await b({section:`unit`,name:u})
;f.push(Z(e,{...e.base,title:t}))
}if(M(i.base?.roles).includes(`agent`)){let e=[...new Set([...M(i.base?.queues),$])]
;f.push(Z(i,{capacity:3,...i.base,queues:e}))
}return f}
function le(){let t=re()
,n=c(``)
,r=c(!1)
,a=c(V())
,{submit:o,errors:s,isBusy:l,problem:u}=Q(()=>ce(t,n.value.trim(),a.value,r.value),`team`)
,d=[...new Map(s.map(e=>[e.key,e])).values()]
,f=t=>e(R.Provider,{value:{section:`hours`,isNew:!0,errors:d,warnings:[]},children:e(z,{schema:P(`hours`),path:[],only:[t],value:a.value,base:void 0,onChange:e=>a.value=e})})
;return e(`form`,{class:`admin-fields`,onSubmit:o,children:[e(`div`,{class:`admin-field`,children:[e(`div`,{class:`name`,children:[e(`label`,{for:`company`,children:X(`company.name`)}),e(`span`,{class:`soft small-text`,children:A(`form.required`)})]}),e(`div`,{children:e(`div`,{class:`control`,children:e(`input`,{id:`company`,class:`field`,dir:`auto`,required:!0,pattern:`.*\\S.*`,autocomplete:`organization`,onInput:({currentTarget:e})=>n.value=e.value})})})]}),f(`zone`),e(`div`,{class:`admin-field`,role:`radiogroup`,"aria-labelledby":`company-hours`,children:[e(`span`,{class:`name`,id:`company-hours`,children:X(`company.hours`)}),e(`div`,{children:[e(`div`,{class:`admin-checks`,children:[!1,!0].map(t=>e(`label`,{class:`admin-check`,children:[e(`input`,{type:`radio`,name:`hours`,checked:r.value===t,onChange:()=>r.value=t}),X(t?`company.weekly`:`company.always`)]},t))}),e(`p`,{class:`admin-notes`,children:X(`company.away`)})]})]}),r.value&&f(`open`),e(L,{kind:`error`,findings:d.filter(({key:e})=>e!==`zone`&&e!==`open`),entries:[]}),e(v,{text:u}),e(`div`,{class:`row`,children:e(i,{primary:!0,type:`submit`,disabled:l,children:X(`save`)})})]})}
var ue=8
;function de({service:t}){let{entries:n=[],total:r=0}=h(()=>x(`agent`,{limit:ue}),``,C.value).data.value??{}
;return e(_,{children:[e(`ul`,{class:`admin-rows`,children:[n.map(({name:t,values:n})=>{let r=N({section:`agent`,name:t,values:n})
;return e(`li`,{class:`row`,children:[e(ee,{name:r}),e(F,{to:{section:`agent`,name:t},children:r}),t!==r&&e(`span`,{class:`soft cut`,children:t})]},t)}),r>n.length&&e(`li`,{class:`soft`,children:A(`words.more`,{count:r-n.length})})]}),e(`div`,{class:`row wrap`,children:[e(G,{values:{units:[String(t.base?.unit)],queues:[String(t.base?.queue)]}}),e(F,{class:`button`,to:{page:`import`},children:X(`team.import`)})]}),e(`div`,{class:`row`,children:e(i,{primary:!0,onClick:()=>U.value=`widget`,children:X(`continue`)})})]})}
function et({service:t}){let n=c(t.base?.appearance)
,r=T(t.base,`appearance`,n.value)
,{submit:a,errors:o,isBusy:s,problem:l}=Q(async()=>[Z(t,r)],`test`)
;return e(`div`,{class:`service-columns`,children:[e(`form`,{onSubmit:a,children:[e(R.Provider,{value:{section:`service`,isNew:!0,errors:o,warnings:[],controls:ae},children:e(z,{schema:P(`service`),path:[],only:[`appearance`],value:r,base:t.base,onChange:e=>n.value=e.appearance})}),e(L,{kind:`error`,findings:o.filter(({key:e})=>!e?.startsWith(`appearance.`)),entries:[t]}),e(v,{text:l}),e(`div`,{class:`row`,children:e(i,{primary:!0,type:`submit`,disabled:s,children:X(`save`)})})]}),e(J,{name:t.name,values:r})]})}
function tt({service:{name:r,base:a},isDone:o}){let s=K(r)
;return e(`div`,{class:`service-columns`,children:[e(`div`,{children:[e(`ol`,{class:`setup-instructions`,children:[e(`li`,{children:[e(`p`,{children:X(`test.available`)}),e(`a`,{class:`button`,href:u(`admin`,`inbox`).href,target:`holdfast-desk`,children:[e(n,{}),X(`test.desk`)]})]}),e(`li`,{children:[X(`test.ask`),` `,a?.hours&&e(F,{to:{section:`service`,name:r,field:`hours`},children:X(`test.hours`)})]}),e(`li`,{children:X(`test.answer`)})]}),e(`p`,{class:`row`,role:`status`,children:[o&&e(t,{}),o&&e(`b`,{children:X(`test.done`)})]}),e(`h3`,{children:X(`test.website`)}),e(Y,{service:r}),e(`div`,{class:`row`,children:e(i,{primary:o,onClick:()=>U.value=null,children:X(`finish`)})})]}),s?e(`div`,{class:`service-preview`,children:[e(`b`,{class:`row`,children:X(`test.frame`)}),e(q,{title:X(`test.frame`),address:s,message:{holdfast:`shown`,on:!0}})]}):e(oe,{})]})}
async function nt(){let{version:e,entries:t}=await x(`service`)
,n=t.find(({name:e})=>e===`support`)??t[0]
;return{service:n&&{section:`service`,name:n.name,version:e,base:n.values}}}
function rt(e){let t=h(async()=>{if(!e||!g.peek())return!1;let{records:t}=await s(`GET /v1/records`,{query:{service:e,limit:20}})
;return t.some(({agents:e})=>e.length>0)},e)
;return p(()=>{let e=()=>void(t.data.peek()||t.load())
,n=({data:t})=>[`unread`,`talking`].includes(t?.holdfast)&&e()
,r=new AbortController
;return document.addEventListener(`visibilitychange`,e,r),addEventListener(`message`,n,r),()=>r.abort()},[t]),t.data.value??!1}
function it(){return e(I,{resource:h(nt,``,C.value),children:({service:t})=>e(at,{service:t})})}
function at({service:n}){let r=n&&U.value||`company`
,i=rt(n?.name??``)
,a=e=>W.indexOf(r)>e
,o={company:!!n,team:E(`agent`)>1||a(1),widget:!!n?.base?.appearance||a(2),test:i}
,s=l(null)
;return p(()=>{document.activeElement===document.body&&s.current?.focus()
},[r]),e(_,{children:[e(`ol`,{class:`setup-steps`,children:W.map((i,a)=>e(`li`,{children:e(`button`,{type:`button`,"aria-current":i===r?`step`:void 0,disabled:!n,onClick:()=>U.value=i,children:[e(`span`,{class:`face ${o[i]?`ours`:``}`,"aria-hidden":`true`,children:o[i]?e(t,{}):a+1}),X(i),` `,o[i]&&e(`span`,{class:`unseen`,children:X(`done`)})]})},i))}),e(`div`,{class:`setup-heading`,children:[e(`h2`,{ref:s,tabIndex:-1,children:X(`${r}.title`)}),e(`p`,{class:`soft`,children:X(`${r}.about`)})]}),!n&&e(le,{}),n&&r===`company`&&e(F,{to:{section:`service`,name:n.name},children:X(`company.change`,{name:N(n)})}),n&&r===`team`&&e(de,{service:n}),n&&r===`widget`&&e(et,{service:n}),n&&r===`test`&&e(tt,{service:n,isDone:i}),r===`test`&&e(ot,{})]})}
function ot(){return e(`p`,{class:`row wrap`,children:[e(`b`,{children:X(`next`)}),[`channel`,`mail`,`tag`].map(t=>e(F,{to:{section:t},children:D(t)},t)),e(`a`,{href:`${r(`responses`)}?tab=articles`,children:A(`nav.articles`)})]})}
export{it as default};