import{Br as $,Fr as e,G as n,Jn as r,Ot as z,Pr as P,Rt as o,Vn as s,W,Xn as l,Xr as u,_t as O,at as f,dt as p,ei as m,hr as L,it,qn as A,ti as E,vt as v,yn as y}from"./shared.js";import{C,D,J,M,O as te,Q,S,_,a,d,g,k,ot as j,r as b,ut as N,x}from"./words.js";import{a as ne,c as re,t as F}from"./Link.js";import{t as ie}from"./Loaded.js";import{n as I}from"./Consequences.js";import{h,t as R}from"./Fields.js";import{i,n as B,r as V}from"./NewEntry.js";import{n as H,t as U}from"./progress.js";import{t as c}from"./Invite.js";import{a as G,i as K,n as q,r as T,s as ae,t as oe}from"./Preview.js";var Y=e({note:`Set-up checklist`,save:`Save and continue`,continue:`Continue`,finish:`Finish`,done:`(done)`,company:`Company and hours`,"company.title":`Welcome to Holdfast`,"company.about":`Four short steps lead to your first chat. You can change everything later.`,"company.name":`Company name`,"company.hours":`Chat is open`,"company.always":`At any time`,"company.weekly":`During set hours`,"company.away":`When you are closed or nobody is available, customers can leave a message.`,"company.queue":`Support`,"company.change":`Change the name or the hours of {name}`,team:`People`,"team.title":`Who answers chats?`,"team.about":`Invite your colleagues now, or start alone and add them later. Customers see these names; select one to change it.`,"team.import":`Import a spreadsheet`,widget:`Widget`,"widget.title":`Make the widget yours`,"widget.about":`The preview shows what customers see on your website.`,test:`Test chat`,"test.title":`Answer your first chat`,"test.about":`Play both sides. This is a real chat, and it appears in your reports.`,"test.available":`Open the inbox in a second tab, and make yourself available.`,"test.desk":`Open the inbox`,"test.ask":`Come back, and ask a question in the widget on this page.`,"test.hours":`Outside your opening hours, it waits until you open.`,"test.answer":`In the inbox, accept the chat and reply.`,"test.done":`Your first chat has reached an agent.`,"test.frame":`Your widget`,next:`Set up next:`,"test.website":`Add it to your website`},{de:()=>P(()=>import(`./setup-de.js`),[],import.meta.url)})
,X=(e,t)=>({...e,values:t,conflicts:[]})
;async function se(e){let t=e.filter(({base:e,values:t})=>!Q(e,t)).map(re)
;if(t.length===0)return[];let n={"If-Match":String(Math.min(...e.map(({version:e})=>e)))}
,r={header:n,body:{edits:t,note:Y(`note`)},timeoutMs:g}
,{errors:z}=await l(`POST /v1/admin/config/changes`,{...r,query:{dry_run:!0}})
;if(z.length>0)return z;let P=await l(`POST /v1/admin/config/changes`,{...r,header:{...n,"Idempotency-Key":L()}})
;return te(P.version),[]}
function Z(e,t){let n=$([])
,{busy:r,error:z,run:P}=it(a)
;return{submit:r=>{r.preventDefault(),P(async()=>{n.value=await k(se(await e())),n.value.length===0&&(H.value=t)
})
},errors:n.value,isBusy:r.value,problem:z.value}}
var w=`support`
;async function ce(e,t,n,z){let[P,o,s,W,l,u]=await Promise.all([C({section:`agent`,name:r.peek()?.agent??``}),C({section:`queue`,name:w}),i(e,`service`,w),i(e,`hours`,`office`),M({section:`reports`,name:``}),D(`unit`,{limit:1})])
,O=String(o.base?.unit??J(P.base?.units)[0]??u.entries[0]?.name)
,f={title:t,unit:O,queue:w,...z&&{hours:W.name}}
,p=[X(o,o.base??{...await B(e,`queue`,w,Y(`company.queue`)),unit:O}),X(s,{...await B(e,`service`,s.name,t),...f})]
;if(z&&p.push(X(W,n)),p.push(X(l,{zone:n.zone??`UTC`,...l.base})),x(`unit`)===1){let e=await M({section:`unit`,name:O})
;p.push(X(e,{...e.base,title:t}))
}if(J(P.base?.roles).includes(`agent`)){let e=[...new Set([...J(P.base?.queues),w])]
;p.push(X(P,{capacity:3,...P.base,queues:e}))
}return p}
function le(){let e=ne()
,t=$(``)
,n=$(!1)
,r=$(V())
,{submit:z,errors:P,isBusy:o,problem:s}=Z(()=>ce(e,t.value.trim(),r.value,n.value),`team`)
,W=[...new Map(P.map(e=>[e.key,e])).values()]
,l=e=>y(h.Provider,{value:{section:`hours`,isNew:!0,errors:W,warnings:[]},children:y(R,{schema:S(`hours`),path:[],only:[e],value:r.value,base:void 0,onChange:e=>r.value=e})})
;return y(`form`,{class:`admin-fields`,onSubmit:z,children:[y(`div`,{class:`admin-field`,children:[y(`div`,{class:`name`,children:[y(`label`,{for:`company`,children:Y(`company.name`)}),y(`span`,{class:`soft small-text`,children:N(`form.required`)})]}),y(`div`,{children:y(`div`,{class:`control`,children:y(`input`,{id:`company`,class:`field`,dir:`auto`,required:!0,pattern:`.*\\S.*`,autocomplete:`organization`,onInput:({currentTarget:e})=>t.value=e.value})})})]}),l(`zone`),y(`div`,{class:`admin-field`,role:`radiogroup`,"aria-labelledby":`company-hours`,children:[y(`span`,{class:`name`,id:`company-hours`,children:Y(`company.hours`)}),y(`div`,{children:[y(`div`,{class:`admin-checks`,children:[!1,!0].map(e=>y(`label`,{class:`admin-check`,children:[y(`input`,{type:`radio`,name:`hours`,checked:n.value===e,onChange:()=>n.value=e}),Y(e?`company.weekly`:`company.always`)]},e))}),y(`p`,{class:`admin-notes`,children:Y(`company.away`)})]})]}),n.value&&l(`open`),y(I,{kind:`error`,findings:W.filter(({key:e})=>e!==`zone`&&e!==`open`),entries:[]}),y(p,{text:s}),y(`div`,{class:`row`,children:y(v,{primary:!0,type:`submit`,disabled:o,children:Y(`save`)})})]})}
var ue=8
;function de({service:e}){let{entries:t=[],total:n=0}=f(()=>D(`agent`,{limit:ue}),``,_.value).data.value??{}
;return y(E,{children:[y(`ul`,{class:`admin-rows`,children:[t.map(({name:e,values:t})=>{let n=b({section:`agent`,name:e,values:t})
;return y(`li`,{class:`row`,children:[y(O,{name:n}),y(F,{to:{section:`agent`,name:e},children:n}),e!==n&&y(`span`,{class:`soft cut`,children:e})]},e)}),n>t.length&&y(`li`,{class:`soft`,children:N(`words.more`,{count:n-t.length})})]}),y(`div`,{class:`row wrap`,children:[y(c,{values:{units:[String(e.base?.unit)],queues:[String(e.base?.queue)]}}),y(F,{class:`button`,to:{page:`import`},children:Y(`team.import`)})]}),y(`div`,{class:`row`,children:y(v,{primary:!0,onClick:()=>H.value=`widget`,children:Y(`continue`)})})]})}
function et({service:e}){let t=$(e.base?.appearance)
,n=j(e.base,`appearance`,t.value)
,{submit:r,errors:z,isBusy:P,problem:o}=Z(async()=>[X(e,n)],`test`)
;return y(`div`,{class:`service-columns`,children:[y(`form`,{onSubmit:r,children:[y(h.Provider,{value:{section:`service`,isNew:!0,errors:z,warnings:[],controls:ae},children:y(R,{schema:S(`service`),path:[],only:[`appearance`],value:n,base:e.base,onChange:e=>t.value=e.appearance})}),y(I,{kind:`error`,findings:z.filter(({key:e})=>!e?.startsWith(`appearance.`)),entries:[e]}),y(p,{text:o}),y(`div`,{class:`row`,children:y(v,{primary:!0,type:`submit`,disabled:P,children:Y(`save`)})})]}),y(q,{name:e.name,values:n})]})}
function tt({service:{name:e,base:t},isDone:r}){let P=G(e)
;return y(`div`,{class:`service-columns`,children:[y(`div`,{children:[y(`ol`,{class:`setup-instructions`,children:[y(`li`,{children:[y(`p`,{children:Y(`test.available`)}),y(`a`,{class:`button`,href:n(`admin`,`inbox`).href,target:`holdfast-desk`,children:[y(o,{}),Y(`test.desk`)]})]}),y(`li`,{children:[Y(`test.ask`),` `,t?.hours&&y(F,{to:{section:`service`,name:e,field:`hours`},children:Y(`test.hours`)})]}),y(`li`,{children:Y(`test.answer`)})]}),y(`p`,{class:`row`,role:`status`,children:[r&&y(z,{}),r&&y(`b`,{children:Y(`test.done`)})]}),y(`h3`,{children:Y(`test.website`)}),y(T,{service:e}),y(`div`,{class:`row`,children:y(v,{primary:r,onClick:()=>H.value=null,children:Y(`finish`)})})]}),P?y(`div`,{class:`service-preview`,children:[y(`b`,{class:`row`,children:Y(`test.frame`)}),y(K,{title:Y(`test.frame`),address:P,message:{holdfast:`shown`,on:!0}})]}):y(oe,{})]})}
async function nt(){let{version:e,entries:t}=await D(`service`)
,n=t.find(({name:e})=>e===`support`)??t[0]
;return{service:n&&{section:`service`,name:n.name,version:e,base:n.values}}}
function t(){return y(ie,{resource:f(nt,``,_.value),children:({service:e})=>y(rt,{service:e})})}
function rt({service:e}){let t=e&&H.value||`company`
,n=function(e){let t=f(async()=>{if(!e||!A.peek())return!1;let{records:t}=await s(`GET /v1/records`,{query:{service:e,limit:20}})
;return t.some(({agents:e})=>e.length>0)},e)
;return m(()=>{let e=()=>void(t.data.peek()||t.load())
,n=({data:t})=>[`unread`,`talking`].includes(t?.holdfast)&&e()
,r=new AbortController
;return document.addEventListener(`visibilitychange`,e,r),addEventListener(`message`,n,r),()=>r.abort()},[t]),t.data.value??!1}(e?.name??``)
,r=e=>U.indexOf(t)>e
,P={company:!!e,team:x(`agent`)>1||r(1),widget:!!e?.base?.appearance||r(2),test:n}
,o=u(null)
;return m(()=>{document.activeElement===document.body&&o.current?.focus()
},[t]),y(E,{children:[y(`ol`,{class:`setup-steps`,children:U.map((n,r)=>y(`li`,{children:y(`button`,{type:`button`,"aria-current":n===t?`step`:void 0,disabled:!e,onClick:()=>H.value=n,children:[y(`span`,{class:`face ${P[n]?`ours`:``}`,"aria-hidden":`true`,children:P[n]?y(z,{}):r+1}),Y(n),` `,P[n]&&y(`span`,{class:`unseen`,children:Y(`done`)})]})},n))}),y(`div`,{class:`setup-heading`,children:[y(`h2`,{ref:o,tabIndex:-1,children:Y(`${t}.title`)}),y(`p`,{class:`soft`,children:Y(`${t}.about`)})]}),!e&&y(le,{}),e&&t===`company`&&y(F,{to:{section:`service`,name:e.name},children:Y(`company.change`,{name:b(e)})}),e&&t===`team`&&y(de,{service:e}),e&&t===`widget`&&y(et,{service:e}),e&&t===`test`&&y(tt,{service:e,isDone:n}),t===`test`&&y(ee,{})]})}
function ee(){return y(`p`,{class:`row wrap`,children:[y(`b`,{children:Y(`next`)}),[`channel`,`mail`,`tag`].map(e=>y(F,{to:{section:e},children:d(e)},e)),y(`a`,{href:`${W(`responses`)}?tab=articles`,children:N(`nav.articles`)})]})}
export{t as default};