import{Dr as e,Er as t,Et as n,Gn as r,Hr as i,It as a,K as o,Kr as s,Mr as c,W as l,Wn as u,gn as d,gt as f,ht as p,it as m,lt as h,qn as g,qr as _,rt as ee,sr as v,zn as y}from"./shared.js";import{A as te,D as ne,M as b,O as x,S,_ as C,a as w,at as T,b as E,d as D,g as re,k as O,lt as k,nt as A,q as j,r as M,x as N}from"./words.js";import{a as ie,c as ae,t as P}from"./Link.js";import{t as F}from"./Loaded.js";import{n as I}from"./Consequences.js";import{p as L,t as R}from"./Fields.js";import{a as z,i as B,n as V}from"./NewEntry.js";import{n as H,t as U}from"./progress.js";import{t as W}from"./Invite.js";import{a as G,i as K,n as q,r as J,s as oe,t as se}from"./Preview.js";var Y=e({note:`Set-up checklist`,save:`Save and continue`,continue:`Continue`,finish:`Finish`,done:`(done)`,company:`Company and hours`,"company.title":`Welcome to Holdfast`,"company.about":`Four short steps lead to your first chat. You can change everything later.`,"company.name":`Company name`,"company.hours":`Chat is open`,"company.always":`At any time`,"company.weekly":`During set hours`,"company.away":`When you are closed or nobody is available, customers can leave a message.`,"company.queue":`Support`,"company.change":`Change the name or the hours of {name}`,team:`Team`,"team.title":`Who answers chats?`,"team.about":`Invite your colleagues now, or start alone and add them later. Customers see these names; select one to change it.`,"team.import":`Import a spreadsheet`,widget:`Widget`,"widget.title":`Make the widget yours`,"widget.about":`The preview shows what customers see on your website.`,test:`Test chat`,"test.title":`Answer your first chat`,"test.about":`Play both sides. This is a real chat, and it appears in your reports.`,"test.available":`Open the inbox in a second tab, and make yourself available.`,"test.desk":`Open the inbox`,"test.ask":`Come back, and ask a question in the widget on this page.`,"test.hours":`Outside your opening hours, it waits until you open.`,"test.answer":`In the inbox, accept the chat and reply.`,"test.done":`Your first chat has reached an agent.`,"test.frame":`Your widget`,next:`Set up next:`,"test.website":`Add it to your website`},{de:()=>t(()=>import(`./setup-de.js`),[],import.meta.url)})
,X=(e,t)=>({...e,values:t,conflicts:[]})
;async function ce(e){let t=e.filter(({base:e,values:t})=>!A(e,t)).map(ae)
;if(t.length===0)return[];let n={"If-Match":String(Math.min(...e.map(({version:e})=>e)))}
,r={header:n,body:{edits:t,note:Y(`note`)},timeoutMs:re}
,{errors:i}=await g(`POST /v1/admin/config/changes`,{...r,query:{dry_run:!0}})
;if(i.length>0)return i;let a=await g(`POST /v1/admin/config/changes`,{...r,header:{...n,"Idempotency-Key":v()}})
;return O(a.version),[]}
function Z(e,t){let n=c([])
,{busy:r,error:i,run:a}=ee(w)
;return{submit:r=>{r.preventDefault(),a(async()=>{n.value=await te(ce(await e())),n.value.length===0&&(H.value=t)
})
},errors:n.value,isBusy:r.value,problem:i.value}}
var Q=`support`
;async function le(e,t,n,i){let[a,o,s,c,l,u]=await Promise.all([S({section:`agent`,name:r.peek()?.agent??``}),S({section:`queue`,name:Q}),z(e,`service`,Q),z(e,`hours`,`office`),b({section:`reports`,name:``}),x(`unit`,{limit:1})])
,d=String(o.base?.unit??j(a.base?.units)[0]??u.entries[0]?.name)
,f={title:t,unit:d,queue:Q,...i&&{hours:c.name}}
,p=[X(o,o.base??{...await V(e,`queue`,Q,Y(`company.queue`)),unit:d}),X(s,{...await V(e,`service`,s.name,t),...f})]
;if(i&&p.push(X(c,n)),ne.peek()>=3&&p.push(X(l,{zone:n.zone??`UTC`,...l.base})),E(`unit`)===1){let e=await b({section:`unit`,name:d})
;p.push(X(e,{...e.base,title:t}))
}if(j(a.base?.roles).includes(`agent`)){let e=[...new Set([...j(a.base?.queues),Q])]
;p.push(X(a,{capacity:3,...a.base,queues:e}))
}return p}
function ue(){let e=ie()
,t=c(``)
,n=c(!1)
,r=c(B())
,{submit:i,errors:a,isBusy:o,problem:s}=Z(()=>le(e,t.value.trim(),r.value,n.value),`team`)
,l=[...new Map(a.map(e=>[e.key,e])).values()]
,u=e=>d(L.Provider,{value:{section:`hours`,isNew:!0,errors:l,warnings:[]},children:d(R,{schema:N(`hours`),path:[],only:[e],value:r.value,base:void 0,onChange:e=>r.value=e})})
;return d(`form`,{class:`admin-fields`,onSubmit:i,children:[d(`div`,{class:`admin-field`,children:[d(`div`,{class:`name`,children:[d(`label`,{for:`company`,children:Y(`company.name`)}),d(`span`,{class:`soft small-text`,children:k(`form.required`)})]}),d(`div`,{children:d(`div`,{class:`control`,children:d(`input`,{id:`company`,class:`field`,dir:`auto`,required:!0,pattern:`.*\\S.*`,autocomplete:`organization`,onInput:({currentTarget:e})=>t.value=e.value})})})]}),u(`zone`),d(`div`,{class:`admin-field`,role:`radiogroup`,"aria-labelledby":`company-hours`,children:[d(`span`,{class:`name`,id:`company-hours`,children:Y(`company.hours`)}),d(`div`,{children:[d(`div`,{class:`admin-checks`,children:[!1,!0].map(e=>d(`label`,{class:`admin-check`,children:[d(`input`,{type:`radio`,name:`hours`,checked:n.value===e,onChange:()=>n.value=e}),Y(e?`company.weekly`:`company.always`)]},e))}),d(`p`,{class:`admin-notes`,children:Y(`company.away`)})]})]}),n.value&&u(`open`),d(I,{kind:`error`,findings:l.filter(({key:e})=>e!==`zone`&&e!==`open`),entries:[]}),d(h,{text:s}),d(`div`,{class:`row`,children:d(f,{primary:!0,type:`submit`,disabled:o,children:Y(`save`)})})]})}
var de=8
;function et({service:e}){let{entries:t=[],total:n=0}=m(()=>x(`agent`,{limit:de}),``,C.value).data.value??{}
;return d(_,{children:[d(`ul`,{class:`admin-rows`,children:[t.map(({name:e,values:t})=>{let n=M({section:`agent`,name:e,values:t})
;return d(`li`,{class:`row`,children:[d(p,{name:n}),d(P,{to:{section:`agent`,name:e},children:n}),e!==n&&d(`span`,{class:`soft cut`,children:e})]},e)}),n>t.length&&d(`li`,{class:`soft`,children:k(`words.more`,{count:n-t.length})})]}),d(`div`,{class:`row wrap`,children:[d(W,{values:{units:[String(e.base?.unit)],queues:[String(e.base?.queue)]}}),d(P,{class:`button`,to:{page:`import`},children:Y(`team.import`)})]}),d(`div`,{class:`row`,children:d(f,{primary:!0,onClick:()=>H.value=`widget`,children:Y(`continue`)})})]})}
function $({service:e}){let t=c(e.base?.appearance)
,n=T(e.base,`appearance`,t.value)
,{submit:r,errors:i,isBusy:a,problem:o}=Z(async()=>[X(e,n)],`test`)
;return d(`div`,{class:`service-columns`,children:[d(`form`,{onSubmit:r,children:[d(L.Provider,{value:{section:`service`,isNew:!0,errors:i,warnings:[],controls:oe},children:d(R,{schema:N(`service`),path:[],only:[`appearance`],value:n,base:e.base,onChange:e=>t.value=e.appearance})}),d(I,{kind:`error`,findings:i.filter(({key:e})=>!e?.startsWith(`appearance.`)),entries:[e]}),d(h,{text:o}),d(`div`,{class:`row`,children:d(f,{primary:!0,type:`submit`,disabled:a,children:Y(`save`)})})]}),d(q,{name:e.name,values:n})]})}
function tt({service:{name:e,base:t},isDone:r}){let i=G(e)
;return d(`div`,{class:`service-columns`,children:[d(`div`,{children:[d(`ol`,{class:`setup-instructions`,children:[d(`li`,{children:[d(`p`,{children:Y(`test.available`)}),d(`a`,{class:`button`,href:o(`admin`,`inbox`).href,target:`holdfast-desk`,children:[d(a,{}),Y(`test.desk`)]})]}),d(`li`,{children:[Y(`test.ask`),` `,t?.hours&&d(P,{to:{section:`service`,name:e,field:`hours`},children:Y(`test.hours`)})]}),d(`li`,{children:Y(`test.answer`)})]}),d(`p`,{class:`row`,role:`status`,children:[r&&d(n,{}),r&&d(`b`,{children:Y(`test.done`)})]}),d(`h3`,{children:Y(`test.website`)}),d(J,{service:e}),d(`div`,{class:`row`,children:d(f,{primary:r,onClick:()=>H.value=null,children:Y(`finish`)})})]}),i?d(`div`,{class:`service-preview`,children:[d(`b`,{class:`row`,children:Y(`test.frame`)}),d(K,{title:Y(`test.frame`),address:i,message:{holdfast:`shown`,on:!0}})]}):d(se,{})]})}
async function nt(){let{version:e,entries:t}=await x(`service`)
,n=t.find(({name:e})=>e===`support`)??t[0]
;return{service:n&&{section:`service`,name:n.name,version:e,base:n.values}}}
function rt(e){let t=m(async()=>{if(!e||!u.peek())return!1;let{records:t}=await y(`GET /v1/records`,{query:{service:e,limit:20}})
;return t.some(({agents:e})=>e.length>0)},e)
;return s(()=>{let e=()=>void(t.data.peek()||t.load())
,n=({data:t})=>[`unread`,`talking`].includes(t?.holdfast)&&e()
,r=new AbortController
;return document.addEventListener(`visibilitychange`,e,r),addEventListener(`message`,n,r),()=>r.abort()},[t]),t.data.value??!1}
function it(){return d(F,{resource:m(nt,``,C.value),children:({service:e})=>d(at,{service:e})})}
function at({service:e}){let t=e&&H.value||`company`
,r=rt(e?.name??``)
,a=e=>U.indexOf(t)>e
,o={company:!!e,team:E(`agent`)>1||a(1),widget:!!e?.base?.appearance||a(2),test:r}
,c=i(null)
;return s(()=>{document.activeElement===document.body&&c.current?.focus()
},[t]),d(_,{children:[d(`ol`,{class:`setup-steps`,children:U.map((r,i)=>d(`li`,{children:d(`button`,{type:`button`,"aria-current":r===t?`step`:void 0,disabled:!e,onClick:()=>H.value=r,children:[d(`span`,{class:`face ${o[r]?`ours`:``}`,"aria-hidden":`true`,children:o[r]?d(n,{}):i+1}),Y(r),` `,o[r]&&d(`span`,{class:`unseen`,children:Y(`done`)})]})},r))}),d(`div`,{class:`setup-heading`,children:[d(`h2`,{ref:c,tabIndex:-1,children:Y(`${t}.title`)}),d(`p`,{class:`soft`,children:Y(`${t}.about`)})]}),!e&&d(ue,{}),e&&t===`company`&&d(P,{to:{section:`service`,name:e.name},children:Y(`company.change`,{name:M(e)})}),e&&t===`team`&&d(et,{service:e}),e&&t===`widget`&&d($,{service:e}),e&&t===`test`&&d(tt,{service:e,isDone:r}),t===`test`&&d(ot,{})]})}
function ot(){return d(`p`,{class:`row wrap`,children:[d(`b`,{children:Y(`next`)}),[`channel`,`mail`,`tag`].map(e=>d(P,{to:{section:e},children:D(e)},e)),d(`a`,{href:`${l(`responses`)}?tab=articles`,children:k(`nav.articles`)})]})}
export{it as default};