import{$r as e,En as t,Ft as n,Gt as r,Lr as i,Q as a,Rr as o,Tt as s,Ur as c,Xn as l,et as u,ft as d,ii as f,ir as p,nr as m,pt as h,ri as g,tr as _,vr as v,vt as y,wt as ee}from"./shared.js";import{A as te,D as ne,M as b,O as x,S,_ as C,a as w,at as T,b as E,d as D,g as O,k,lt as A,nt as j,q as M,r as N,x as P}from"./words.js";import{a as re,c as ie,t as F}from"./Link.js";import{t as I}from"./Loaded.js";import{n as L}from"./Consequences.js";import{p as R,t as z}from"./Fields.js";import{a as B,i as V,n as H}from"./NewEntry.js";import{n as U,t as W}from"./progress.js";import{t as G}from"./Invite.js";import{a as K,i as q,n as J,r as Y,s as ae,t as oe}from"./Preview.js";var X=o({note:`Set-up checklist`,save:`Save and continue`,continue:`Continue`,finish:`Finish`,done:`(done)`,company:`Company and hours`,"company.title":`Welcome to Holdfast`,"company.about":`Four short steps lead to your first chat. You can change everything later.`,"company.name":`Company name`,"company.hours":`Chat is open`,"company.always":`At any time`,"company.weekly":`During set hours`,"company.away":`When you are closed or nobody is available, customers can leave a message.`,"company.queue":`Support`,"company.change":`Change the name or the hours of {name}`,team:`Team`,"team.title":`Who answers chats?`,"team.about":`Invite your colleagues now, or start alone and add them later. Customers see these names; select one to change it.`,"team.import":`Import a spreadsheet`,widget:`Widget`,"widget.title":`Make the widget yours`,"widget.about":`The preview shows what customers see on your website.`,test:`Test chat`,"test.title":`Answer your first chat`,"test.about":`Play both sides. This is a real chat, and it appears in your reports.`,"test.available":`Open the inbox in a second tab, and make yourself available.`,"test.desk":`Open the inbox`,"test.ask":`Come back, and ask a question in the widget on this page.`,"test.hours":`Outside your opening hours, it waits until you open.`,"test.answer":`In the inbox, accept the chat and reply.`,"test.done":`Your first chat has reached an agent.`,"test.frame":`Your widget`,next:`Set up next:`,"test.website":`Add it to your website`},{de:()=>i(()=>import(`./setup-de.js`),[],import.meta.url)})
,Z=(e,t)=>({...e,values:t,conflicts:[]})
;async function se(e){let t=e.filter(({base:e,values:t})=>!j(e,t)).map(ie)
;if(t.length===0)return[];let n={"If-Match":String(Math.min(...e.map(({version:e})=>e)))}
,r={header:n,body:{edits:t,note:X(`note`)},timeoutMs:O}
,{errors:i}=await p(`POST /v1/admin/config/changes`,{...r,query:{dry_run:!0}})
;if(i.length>0)return i;let a=await p(`POST /v1/admin/config/changes`,{...r,header:{...n,"Idempotency-Key":v()}})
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
function le(){let e=re()
,n=c(``)
,r=c(!1)
,i=c(V())
,{submit:a,errors:o,isBusy:l,problem:u}=Q(()=>ce(e,n.value.trim(),i.value,r.value),`team`)
,d=[...new Map(o.map(e=>[e.key,e])).values()]
,f=e=>t(R.Provider,{value:{section:`hours`,isNew:!0,errors:d,warnings:[]},children:t(z,{schema:P(`hours`),path:[],only:[e],value:i.value,base:void 0,onChange:e=>i.value=e})})
;return t(`form`,{class:`admin-fields`,onSubmit:a,children:[t(`div`,{class:`admin-field`,children:[t(`div`,{class:`name`,children:[t(`label`,{for:`company`,children:X(`company.name`)}),t(`span`,{class:`soft small-text`,children:A(`form.required`)})]}),t(`div`,{children:t(`div`,{class:`control`,children:t(`input`,{id:`company`,class:`field`,dir:`auto`,required:!0,pattern:`.*\\S.*`,autocomplete:`organization`,onInput:({currentTarget:e})=>n.value=e.value})})})]}),f(`zone`),t(`div`,{class:`admin-field`,role:`radiogroup`,"aria-labelledby":`company-hours`,children:[t(`span`,{class:`name`,id:`company-hours`,children:X(`company.hours`)}),t(`div`,{children:[t(`div`,{class:`admin-checks`,children:[!1,!0].map(e=>t(`label`,{class:`admin-check`,children:[t(`input`,{type:`radio`,name:`hours`,checked:r.value===e,onChange:()=>r.value=e}),X(e?`company.weekly`:`company.always`)]},e))}),t(`p`,{class:`admin-notes`,children:X(`company.away`)})]})]}),r.value&&f(`open`),t(L,{kind:`error`,findings:d.filter(({key:e})=>e!==`zone`&&e!==`open`),entries:[]}),t(y,{text:u}),t(`div`,{class:`row`,children:t(s,{primary:!0,type:`submit`,disabled:l,children:X(`save`)})})]})}
var ue=8
;function de({service:e}){let{entries:n=[],total:r=0}=h(()=>x(`agent`,{limit:ue}),``,C.value).data.value??{}
;return t(f,{children:[t(`ul`,{class:`admin-rows`,children:[n.map(({name:e,values:n})=>{let r=N({section:`agent`,name:e,values:n})
;return t(`li`,{class:`row`,children:[t(ee,{name:r}),t(F,{to:{section:`agent`,name:e},children:r}),e!==r&&t(`span`,{class:`soft cut`,children:e})]},e)}),r>n.length&&t(`li`,{class:`soft`,children:A(`words.more`,{count:r-n.length})})]}),t(`div`,{class:`row wrap`,children:[t(G,{values:{units:[String(e.base?.unit)],queues:[String(e.base?.queue)]}}),t(F,{class:`button`,to:{page:`import`},children:X(`team.import`)})]}),t(`div`,{class:`row`,children:t(s,{primary:!0,onClick:()=>U.value=`widget`,children:X(`continue`)})})]})}
function et({service:e}){let n=c(e.base?.appearance)
,r=T(e.base,`appearance`,n.value)
,{submit:i,errors:a,isBusy:o,problem:l}=Q(async()=>[Z(e,r)],`test`)
;return t(`div`,{class:`service-columns`,children:[t(`form`,{onSubmit:i,children:[t(R.Provider,{value:{section:`service`,isNew:!0,errors:a,warnings:[],controls:ae},children:t(z,{schema:P(`service`),path:[],only:[`appearance`],value:r,base:e.base,onChange:e=>n.value=e.appearance})}),t(L,{kind:`error`,findings:a.filter(({key:e})=>!e?.startsWith(`appearance.`)),entries:[e]}),t(y,{text:l}),t(`div`,{class:`row`,children:t(s,{primary:!0,type:`submit`,disabled:o,children:X(`save`)})})]}),t(J,{name:e.name,values:r})]})}
function tt({service:{name:e,base:i},isDone:a}){let o=K(e)
;return t(`div`,{class:`service-columns`,children:[t(`div`,{children:[t(`ol`,{class:`setup-instructions`,children:[t(`li`,{children:[t(`p`,{children:X(`test.available`)}),t(`a`,{class:`button`,href:u(`admin`,`inbox`).href,target:`holdfast-desk`,children:[t(r,{}),X(`test.desk`)]})]}),t(`li`,{children:[X(`test.ask`),` `,i?.hours&&t(F,{to:{section:`service`,name:e,field:`hours`},children:X(`test.hours`)})]}),t(`li`,{children:X(`test.answer`)})]}),t(`p`,{class:`row`,role:`status`,children:[a&&t(n,{}),a&&t(`b`,{children:X(`test.done`)})]}),t(`h3`,{children:X(`test.website`)}),t(Y,{service:e}),t(`div`,{class:`row`,children:t(s,{primary:a,onClick:()=>U.value=null,children:X(`finish`)})})]}),o?t(`div`,{class:`service-preview`,children:[t(`b`,{class:`row`,children:X(`test.frame`)}),t(q,{title:X(`test.frame`),address:o,message:{holdfast:`shown`,on:!0}})]}):t(oe,{})]})}
async function nt(){let{version:e,entries:t}=await x(`service`)
,n=t.find(({name:e})=>e===`support`)??t[0]
;return{service:n&&{section:`service`,name:n.name,version:e,base:n.values}}}
function rt(e){let t=h(async()=>{if(!e||!_.peek())return!1;let{records:t}=await l(`GET /v1/records`,{query:{service:e,limit:20}})
;return t.some(({agents:e})=>e.length>0)},e)
;return g(()=>{let e=()=>void(t.data.peek()||t.load())
,n=({data:t})=>[`unread`,`talking`].includes(t?.holdfast)&&e()
,r=new AbortController
;return document.addEventListener(`visibilitychange`,e,r),addEventListener(`message`,n,r),()=>r.abort()},[t]),t.data.value??!1}
function it(){return t(I,{resource:h(nt,``,C.value),children:({service:e})=>t(at,{service:e})})}
function at({service:r}){let i=r&&U.value||`company`
,a=rt(r?.name??``)
,o=e=>W.indexOf(i)>e
,s={company:!!r,team:E(`agent`)>1||o(1),widget:!!r?.base?.appearance||o(2),test:a}
,c=e(null)
;return g(()=>{document.activeElement===document.body&&c.current?.focus()
},[i]),t(f,{children:[t(`ol`,{class:`setup-steps`,children:W.map((e,a)=>t(`li`,{children:t(`button`,{type:`button`,"aria-current":e===i?`step`:void 0,disabled:!r,onClick:()=>U.value=e,children:[t(`span`,{class:`face ${s[e]?`ours`:``}`,"aria-hidden":`true`,children:s[e]?t(n,{}):a+1}),X(e),` `,s[e]&&t(`span`,{class:`unseen`,children:X(`done`)})]})},e))}),t(`div`,{class:`setup-heading`,children:[t(`h2`,{ref:c,tabIndex:-1,children:X(`${i}.title`)}),t(`p`,{class:`soft`,children:X(`${i}.about`)})]}),!r&&t(le,{}),r&&i===`company`&&t(F,{to:{section:`service`,name:r.name},children:X(`company.change`,{name:N(r)})}),r&&i===`team`&&t(de,{service:r}),r&&i===`widget`&&t(et,{service:r}),r&&i===`test`&&t(tt,{service:r,isDone:a}),i===`test`&&t(ot,{})]})}
function ot(){return t(`p`,{class:`row wrap`,children:[t(`b`,{children:X(`next`)}),[`channel`,`mail`,`tag`].map(e=>t(F,{to:{section:e},children:D(e)},e)),t(`a`,{href:`${a(`responses`)}?tab=articles`,children:A(`nav.articles`)})]})}
export{it as default};