import{En as e,Ft as t,Gr as n,Gt as r,Q as i,Tr as a,Tt as o,Wr as s,Xr as c,Zn as l,ar as u,di as d,et as f,ft as ee,nr as p,oi as m,pt as h,rr as te,ui as g,vt as _,wt as v}from"./shared.js";import{A as ne,D as re,J as y,N as b,O as x,S,_ as C,a as w,b as T,d as E,g as D,k as O,ot as k,r as A,rt as j,ut as M,x as N}from"./words.js";import{a as P,c as F,t as I}from"./Link.js";import{t as L}from"./Loaded.js";import{n as R}from"./Consequences.js";import{h as z,t as B}from"./Fields.js";import{i as V,n as H,r as U}from"./NewEntry.js";import{n as W,t as G}from"./progress.js";import{t as K}from"./Invite.js";import{a as q,i as J,n as Y,r as ie,s as ae,t as oe}from"./Preview.js";var X=n({note:`Set-up checklist`,save:`Save and continue`,continue:`Continue`,finish:`Finish`,done:`(done)`,company:`Company and hours`,"company.title":`Welcome to Holdfast`,"company.about":`Four short steps lead to your first chat. You can change everything later.`,"company.name":`Company name`,"company.hours":`Chat is open`,"company.always":`At any time`,"company.weekly":`During set hours`,"company.away":`When you are closed or nobody is available, customers can leave a message.`,"company.queue":`Support`,"company.change":`Change the name or the hours of {name}`,team:`Team`,"team.title":`Who answers chats?`,"team.about":`Invite your colleagues now, or start alone and add them later. Customers see these names; select one to change it.`,"team.import":`Import a spreadsheet`,widget:`Widget`,"widget.title":`Make the widget yours`,"widget.about":`The preview shows what customers see on your website.`,test:`Test chat`,"test.title":`Answer your first chat`,"test.about":`Play both sides. This is a real chat, and it appears in your reports.`,"test.available":`Open the inbox in a second tab, and make yourself available.`,"test.desk":`Open the inbox`,"test.ask":`Come back, and ask a question in the widget on this page.`,"test.hours":`Outside your opening hours, it waits until you open.`,"test.answer":`In the inbox, accept the chat and reply.`,"test.done":`Your first chat has reached an agent.`,"test.frame":`Your widget`,next:`Set up next:`,"test.website":`Add it to your website`},{de:()=>s(()=>import(`./setup-de.js`),[],import.meta.url)})
,Z=(e,t)=>({...e,values:t,conflicts:[]})
;async function se(e){let t=e.filter(({base:e,values:t})=>!j(e,t)).map(F)
;if(t.length===0)return[];let n={"If-Match":String(Math.min(...e.map(({version:e})=>e)))}
,r={header:n,body:{edits:t,note:X(`note`)},timeoutMs:D}
,{errors:i}=await u(`POST /v1/admin/config/changes`,{...r,query:{dry_run:!0}})
;if(i.length>0)return i;let o=await u(`POST /v1/admin/config/changes`,{...r,header:{...n,"Idempotency-Key":a()}})
;return O(o.version),[]}
function Q(e,t){let n=c([])
,{busy:r,error:i,run:a}=ee(w)
;return{submit:r=>{r.preventDefault(),a(async()=>{n.value=await ne(se(await e())),n.value.length===0&&(W.value=t)
})
},errors:n.value,isBusy:r.value,problem:i.value}}
var $=`support`
;async function ce(e,t,n,r){let[i,a,o,s,c,l]=await Promise.all([S({section:`agent`,name:te.peek()?.agent??``}),S({section:`queue`,name:$}),V(e,`service`,$),V(e,`hours`,`office`),b({section:`reports`,name:``}),x(`unit`,{limit:1})])
,u=String(a.base?.unit??y(i.base?.units)[0]??l.entries[0]?.name)
,d={title:t,unit:u,queue:$,...r&&{hours:s.name}}
,f=[Z(a,a.base??{...await H(e,`queue`,$,X(`company.queue`)),unit:u}),Z(o,{...await H(e,`service`,o.name,t),...d})]
;if(r&&f.push(Z(s,n)),re.peek()>=3&&f.push(Z(c,{zone:n.zone??`UTC`,...c.base})),T(`unit`)===1){let e=await b({section:`unit`,name:u})
;f.push(Z(e,{...e.base,title:t}))
}if(y(i.base?.roles).includes(`agent`)){let e=[...new Set([...y(i.base?.queues),$])]
;f.push(Z(i,{capacity:3,...i.base,queues:e}))
}return f}
function le(){let t=P()
,n=c(``)
,r=c(!1)
,i=c(U())
,{submit:a,errors:s,isBusy:l,problem:u}=Q(()=>ce(t,n.value.trim(),i.value,r.value),`team`)
,d=[...new Map(s.map(e=>[e.key,e])).values()]
,f=t=>e(z.Provider,{value:{section:`hours`,isNew:!0,errors:d,warnings:[]},children:e(B,{schema:N(`hours`),path:[],only:[t],value:i.value,base:void 0,onChange:e=>i.value=e})})
;return e(`form`,{class:`admin-fields`,onSubmit:a,children:[e(`div`,{class:`admin-field`,children:[e(`div`,{class:`name`,children:[e(`label`,{for:`company`,children:X(`company.name`)}),e(`span`,{class:`soft small-text`,children:M(`form.required`)})]}),e(`div`,{children:e(`div`,{class:`control`,children:e(`input`,{id:`company`,class:`field`,dir:`auto`,required:!0,pattern:`.*\\S.*`,autocomplete:`organization`,onInput:({currentTarget:e})=>n.value=e.value})})})]}),f(`zone`),e(`div`,{class:`admin-field`,role:`radiogroup`,"aria-labelledby":`company-hours`,children:[e(`span`,{class:`name`,id:`company-hours`,children:X(`company.hours`)}),e(`div`,{children:[e(`div`,{class:`admin-checks`,children:[!1,!0].map(t=>e(`label`,{class:`admin-check`,children:[e(`input`,{type:`radio`,name:`hours`,checked:r.value===t,onChange:()=>r.value=t}),X(t?`company.weekly`:`company.always`)]},t))}),e(`p`,{class:`admin-notes`,children:X(`company.away`)})]})]}),r.value&&f(`open`),e(R,{kind:`error`,findings:d.filter(({key:e})=>e!==`zone`&&e!==`open`),entries:[]}),e(_,{text:u}),e(`div`,{class:`row`,children:e(o,{primary:!0,type:`submit`,disabled:l,children:X(`save`)})})]})}
var ue=8
;function de({service:t}){let{entries:n=[],total:r=0}=h(()=>x(`agent`,{limit:ue}),``,C.value).data.value??{}
;return e(d,{children:[e(`ul`,{class:`admin-rows`,children:[n.map(({name:t,values:n})=>{let r=A({section:`agent`,name:t,values:n})
;return e(`li`,{class:`row`,children:[e(v,{name:r}),e(I,{to:{section:`agent`,name:t},children:r}),t!==r&&e(`span`,{class:`soft cut`,children:t})]},t)}),r>n.length&&e(`li`,{class:`soft`,children:M(`words.more`,{count:r-n.length})})]}),e(`div`,{class:`row wrap`,children:[e(K,{values:{units:[String(t.base?.unit)],queues:[String(t.base?.queue)]}}),e(I,{class:`button`,to:{page:`import`},children:X(`team.import`)})]}),e(`div`,{class:`row`,children:e(o,{primary:!0,onClick:()=>W.value=`widget`,children:X(`continue`)})})]})}
function et({service:t}){let n=c(t.base?.appearance)
,r=k(t.base,`appearance`,n.value)
,{submit:i,errors:a,isBusy:s,problem:l}=Q(async()=>[Z(t,r)],`test`)
;return e(`div`,{class:`service-columns`,children:[e(`form`,{onSubmit:i,children:[e(z.Provider,{value:{section:`service`,isNew:!0,errors:a,warnings:[],controls:ae},children:e(B,{schema:N(`service`),path:[],only:[`appearance`],value:r,base:t.base,onChange:e=>n.value=e.appearance})}),e(R,{kind:`error`,findings:a.filter(({key:e})=>!e?.startsWith(`appearance.`)),entries:[t]}),e(_,{text:l}),e(`div`,{class:`row`,children:e(o,{primary:!0,type:`submit`,disabled:s,children:X(`save`)})})]}),e(Y,{name:t.name,values:r})]})}
function tt({service:{name:n,base:i},isDone:a}){let s=q(n)
;return e(`div`,{class:`service-columns`,children:[e(`div`,{children:[e(`ol`,{class:`setup-instructions`,children:[e(`li`,{children:[e(`p`,{children:X(`test.available`)}),e(`a`,{class:`button`,href:f(`admin`,`inbox`).href,target:`holdfast-desk`,children:[e(r,{}),X(`test.desk`)]})]}),e(`li`,{children:[X(`test.ask`),` `,i?.hours&&e(I,{to:{section:`service`,name:n,field:`hours`},children:X(`test.hours`)})]}),e(`li`,{children:X(`test.answer`)})]}),e(`p`,{class:`row`,role:`status`,children:[a&&e(t,{}),a&&e(`b`,{children:X(`test.done`)})]}),e(`h3`,{children:X(`test.website`)}),e(ie,{service:n}),e(`div`,{class:`row`,children:e(o,{primary:a,onClick:()=>W.value=null,children:X(`finish`)})})]}),s?e(`div`,{class:`service-preview`,children:[e(`b`,{class:`row`,children:X(`test.frame`)}),e(J,{title:X(`test.frame`),address:s,message:{holdfast:`shown`,on:!0}})]}):e(oe,{})]})}
async function nt(){let{version:e,entries:t}=await x(`service`)
,n=t.find(({name:e})=>e===`support`)??t[0]
;return{service:n&&{section:`service`,name:n.name,version:e,base:n.values}}}
function rt(e){let t=h(async()=>{if(!e||!p.peek())return!1;let{records:t}=await l(`GET /v1/records`,{query:{service:e,limit:20}})
;return t.some(({agents:e})=>e.length>0)},e)
;return g(()=>{let e=()=>void(t.data.peek()||t.load())
,n=({data:t})=>[`unread`,`talking`].includes(t?.holdfast)&&e()
,r=new AbortController
;return document.addEventListener(`visibilitychange`,e,r),addEventListener(`message`,n,r),()=>r.abort()},[t]),t.data.value??!1}
function it(){return e(L,{resource:h(nt,``,C.value),children:({service:t})=>e(at,{service:t})})}
function at({service:n}){let r=n&&W.value||`company`
,i=rt(n?.name??``)
,a=e=>G.indexOf(r)>e
,o={company:!!n,team:T(`agent`)>1||a(1),widget:!!n?.base?.appearance||a(2),test:i}
,s=m(null)
;return g(()=>{document.activeElement===document.body&&s.current?.focus()
},[r]),e(d,{children:[e(`ol`,{class:`setup-steps`,children:G.map((i,a)=>e(`li`,{children:e(`button`,{type:`button`,"aria-current":i===r?`step`:void 0,disabled:!n,onClick:()=>W.value=i,children:[e(`span`,{class:`face ${o[i]?`ours`:``}`,"aria-hidden":`true`,children:o[i]?e(t,{}):a+1}),X(i),` `,o[i]&&e(`span`,{class:`unseen`,children:X(`done`)})]})},i))}),e(`div`,{class:`setup-heading`,children:[e(`h2`,{ref:s,tabIndex:-1,children:X(`${r}.title`)}),e(`p`,{class:`soft`,children:X(`${r}.about`)})]}),!n&&e(le,{}),n&&r===`company`&&e(I,{to:{section:`service`,name:n.name},children:X(`company.change`,{name:A(n)})}),n&&r===`team`&&e(de,{service:n}),n&&r===`widget`&&e(et,{service:n}),n&&r===`test`&&e(tt,{service:n,isDone:i}),r===`test`&&e(ot,{})]})}
function ot(){return e(`p`,{class:`row wrap`,children:[e(`b`,{children:X(`next`)}),[`channel`,`mail`,`tag`].map(t=>e(I,{to:{section:t},children:E(t)},t)),e(`a`,{href:`${i(`responses`)}?tab=articles`,children:M(`nav.articles`)})]})}
export{it as default};