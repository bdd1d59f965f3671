import{$ as e,$n as t,Fr as n,Ft as r,Gt as i,Ir as a,Jn as o,Tn as s,Tt as c,Vr as l,Zr as u,er as d,ft as f,gr as p,ni as m,nr as h,pt as g,ti as _,tt as ee,vt as v,wt as y}from"./shared.js";import{A as te,D as ne,M as b,O as x,S,_ as C,a as w,at as T,b as E,d as D,g as O,k,lt as A,nt as j,q as M,r as N,x as P}from"./words.js";import{a as re,c as ie,t as F}from"./Link.js";import{t as I}from"./Loaded.js";import{n as L}from"./Consequences.js";import{p as R,t as z}from"./Fields.js";import{a as B,i as V,n as H}from"./NewEntry.js";import{n as U,t as W}from"./progress.js";import{t as G}from"./Invite.js";import{a as K,i as q,n as J,r as ae,s as oe,t as se}from"./Preview.js";var Y=a({note:`Set-up checklist`,save:`Save and continue`,continue:`Continue`,finish:`Finish`,done:`(done)`,company:`Company and hours`,"company.title":`Welcome to Holdfast`,"company.about":`Four short steps lead to your first chat. You can change everything later.`,"company.name":`Company name`,"company.hours":`Chat is open`,"company.always":`At any time`,"company.weekly":`During set hours`,"company.away":`When you are closed or nobody is available, customers can leave a message.`,"company.queue":`Support`,"company.change":`Change the name or the hours of {name}`,team:`Team`,"team.title":`Who answers chats?`,"team.about":`Invite your colleagues now, or start alone and add them later. Customers see these names; select one to change it.`,"team.import":`Import a spreadsheet`,widget:`Widget`,"widget.title":`Make the widget yours`,"widget.about":`The preview shows what customers see on your website.`,test:`Test chat`,"test.title":`Answer your first chat`,"test.about":`Play both sides. This is a real chat, and it appears in your reports.`,"test.available":`Open the inbox in a second tab, and make yourself available.`,"test.desk":`Open the inbox`,"test.ask":`Come back, and ask a question in the widget on this page.`,"test.hours":`Outside your opening hours, it waits until you open.`,"test.answer":`In the inbox, accept the chat and reply.`,"test.done":`Your first chat has reached an agent.`,"test.frame":`Your widget`,next:`Set up next:`,"test.website":`Add it to your website`},{de:()=>n(()=>import(`./setup-de.js`),[],import.meta.url)})
,X=(e,t)=>({...e,values:t,conflicts:[]})
;async function ce(e){let t=e.filter(({base:e,values:t})=>!j(e,t)).map(ie)
;if(t.length===0)return[];let n={"If-Match":String(Math.min(...e.map(({version:e})=>e)))}
,r={header:n,body:{edits:t,note:Y(`note`)},timeoutMs:O}
,{errors:i}=await h(`POST /v1/admin/config/changes`,{...r,query:{dry_run:!0}})
;if(i.length>0)return i;let a=await h(`POST /v1/admin/config/changes`,{...r,header:{...n,"Idempotency-Key":p()}})
;return k(a.version),[]}
function Z(e,t){let n=l([])
,{busy:r,error:i,run:a}=f(w)
;return{submit:r=>{r.preventDefault(),a(async()=>{n.value=await te(ce(await e())),n.value.length===0&&(U.value=t)
})
},errors:n.value,isBusy:r.value,problem:i.value}}
var Q=`support`
;async function le(e,t,n,r){let[i,a,o,s,c,l]=await Promise.all([S({section:`agent`,name:d.peek()?.agent??``}),S({section:`queue`,name:Q}),B(e,`service`,Q),B(e,`hours`,`office`),b({section:`reports`,name:``}),x(`unit`,{limit:1})])
,u=String(a.base?.unit??M(i.base?.units)[0]??l.entries[0]?.name)
,f={title:t,unit:u,queue:Q,...r&&{hours:s.name}}
,p=[X(a,a.base??{...await H(e,`queue`,Q,Y(`company.queue`)),unit:u}),X(o,{...await H(e,`service`,o.name,t),...f})]
;if(r&&p.push(X(s,n)),ne.peek()>=3&&p.push(X(c,{zone:n.zone??`UTC`,...c.base})),E(`unit`)===1){let e=await b({section:`unit`,name:u})
;p.push(X(e,{...e.base,title:t}))
}if(M(i.base?.roles).includes(`agent`)){let e=[...new Set([...M(i.base?.queues),Q])]
;p.push(X(i,{capacity:3,...i.base,queues:e}))
}return p}
function ue(){let e=re()
,t=l(``)
,n=l(!1)
,r=l(V())
,{submit:i,errors:a,isBusy:o,problem:u}=Z(()=>le(e,t.value.trim(),r.value,n.value),`team`)
,d=[...new Map(a.map(e=>[e.key,e])).values()]
,f=e=>s(R.Provider,{value:{section:`hours`,isNew:!0,errors:d,warnings:[]},children:s(z,{schema:P(`hours`),path:[],only:[e],value:r.value,base:void 0,onChange:e=>r.value=e})})
;return s(`form`,{class:`admin-fields`,onSubmit:i,children:[s(`div`,{class:`admin-field`,children:[s(`div`,{class:`name`,children:[s(`label`,{for:`company`,children:Y(`company.name`)}),s(`span`,{class:`soft small-text`,children:A(`form.required`)})]}),s(`div`,{children:s(`div`,{class:`control`,children:s(`input`,{id:`company`,class:`field`,dir:`auto`,required:!0,pattern:`.*\\S.*`,autocomplete:`organization`,onInput:({currentTarget:e})=>t.value=e.value})})})]}),f(`zone`),s(`div`,{class:`admin-field`,role:`radiogroup`,"aria-labelledby":`company-hours`,children:[s(`span`,{class:`name`,id:`company-hours`,children:Y(`company.hours`)}),s(`div`,{children:[s(`div`,{class:`admin-checks`,children:[!1,!0].map(e=>s(`label`,{class:`admin-check`,children:[s(`input`,{type:`radio`,name:`hours`,checked:n.value===e,onChange:()=>n.value=e}),Y(e?`company.weekly`:`company.always`)]},e))}),s(`p`,{class:`admin-notes`,children:Y(`company.away`)})]})]}),n.value&&f(`open`),s(L,{kind:`error`,findings:d.filter(({key:e})=>e!==`zone`&&e!==`open`),entries:[]}),s(v,{text:u}),s(`div`,{class:`row`,children:s(c,{primary:!0,type:`submit`,disabled:o,children:Y(`save`)})})]})}
var de=8
;function et({service:e}){let{entries:t=[],total:n=0}=g(()=>x(`agent`,{limit:de}),``,C.value).data.value??{}
;return s(m,{children:[s(`ul`,{class:`admin-rows`,children:[t.map(({name:e,values:t})=>{let n=N({section:`agent`,name:e,values:t})
;return s(`li`,{class:`row`,children:[s(y,{name:n}),s(F,{to:{section:`agent`,name:e},children:n}),e!==n&&s(`span`,{class:`soft cut`,children:e})]},e)}),n>t.length&&s(`li`,{class:`soft`,children:A(`words.more`,{count:n-t.length})})]}),s(`div`,{class:`row wrap`,children:[s(G,{values:{units:[String(e.base?.unit)],queues:[String(e.base?.queue)]}}),s(F,{class:`button`,to:{page:`import`},children:Y(`team.import`)})]}),s(`div`,{class:`row`,children:s(c,{primary:!0,onClick:()=>U.value=`widget`,children:Y(`continue`)})})]})}
function $({service:e}){let t=l(e.base?.appearance)
,n=T(e.base,`appearance`,t.value)
,{submit:r,errors:i,isBusy:a,problem:o}=Z(async()=>[X(e,n)],`test`)
;return s(`div`,{class:`service-columns`,children:[s(`form`,{onSubmit:r,children:[s(R.Provider,{value:{section:`service`,isNew:!0,errors:i,warnings:[],controls:oe},children:s(z,{schema:P(`service`),path:[],only:[`appearance`],value:n,base:e.base,onChange:e=>t.value=e.appearance})}),s(L,{kind:`error`,findings:i.filter(({key:e})=>!e?.startsWith(`appearance.`)),entries:[e]}),s(v,{text:o}),s(`div`,{class:`row`,children:s(c,{primary:!0,type:`submit`,disabled:a,children:Y(`save`)})})]}),s(J,{name:e.name,values:n})]})}
function tt({service:{name:e,base:t},isDone:n}){let a=K(e)
;return s(`div`,{class:`service-columns`,children:[s(`div`,{children:[s(`ol`,{class:`setup-instructions`,children:[s(`li`,{children:[s(`p`,{children:Y(`test.available`)}),s(`a`,{class:`button`,href:ee(`admin`,`inbox`).href,target:`holdfast-desk`,children:[s(i,{}),Y(`test.desk`)]})]}),s(`li`,{children:[Y(`test.ask`),` `,t?.hours&&s(F,{to:{section:`service`,name:e,field:`hours`},children:Y(`test.hours`)})]}),s(`li`,{children:Y(`test.answer`)})]}),s(`p`,{class:`row`,role:`status`,children:[n&&s(r,{}),n&&s(`b`,{children:Y(`test.done`)})]}),s(`h3`,{children:Y(`test.website`)}),s(ae,{service:e}),s(`div`,{class:`row`,children:s(c,{primary:n,onClick:()=>U.value=null,children:Y(`finish`)})})]}),a?s(`div`,{class:`service-preview`,children:[s(`b`,{class:`row`,children:Y(`test.frame`)}),s(q,{title:Y(`test.frame`),address:a,message:{holdfast:`shown`,on:!0}})]}):s(se,{})]})}
async function nt(){let{version:e,entries:t}=await x(`service`)
,n=t.find(({name:e})=>e===`support`)??t[0]
;return{service:n&&{section:`service`,name:n.name,version:e,base:n.values}}}
function rt(e){let n=g(async()=>{if(!e||!t.peek())return!1;let{records:n}=await o(`GET /v1/records`,{query:{service:e,limit:20}})
;return n.some(({agents:e})=>e.length>0)},e)
;return _(()=>{let e=()=>void(n.data.peek()||n.load())
,t=({data:t})=>[`unread`,`talking`].includes(t?.holdfast)&&e()
,r=new AbortController
;return document.addEventListener(`visibilitychange`,e,r),addEventListener(`message`,t,r),()=>r.abort()},[n]),n.data.value??!1}
function it(){return s(I,{resource:g(nt,``,C.value),children:({service:e})=>s(at,{service:e})})}
function at({service:e}){let t=e&&U.value||`company`
,n=rt(e?.name??``)
,i=e=>W.indexOf(t)>e
,a={company:!!e,team:E(`agent`)>1||i(1),widget:!!e?.base?.appearance||i(2),test:n}
,o=u(null)
;return _(()=>{document.activeElement===document.body&&o.current?.focus()
},[t]),s(m,{children:[s(`ol`,{class:`setup-steps`,children:W.map((n,i)=>s(`li`,{children:s(`button`,{type:`button`,"aria-current":n===t?`step`:void 0,disabled:!e,onClick:()=>U.value=n,children:[s(`span`,{class:`face ${a[n]?`ours`:``}`,"aria-hidden":`true`,children:a[n]?s(r,{}):i+1}),Y(n),` `,a[n]&&s(`span`,{class:`unseen`,children:Y(`done`)})]})},n))}),s(`div`,{class:`setup-heading`,children:[s(`h2`,{ref:o,tabIndex:-1,children:Y(`${t}.title`)}),s(`p`,{class:`soft`,children:Y(`${t}.about`)})]}),!e&&s(ue,{}),e&&t===`company`&&s(F,{to:{section:`service`,name:e.name},children:Y(`company.change`,{name:N(e)})}),e&&t===`team`&&s(et,{service:e}),e&&t===`widget`&&s($,{service:e}),e&&t===`test`&&s(tt,{service:e,isDone:n}),t===`test`&&s(ot,{})]})}
function ot(){return s(`p`,{class:`row wrap`,children:[s(`b`,{children:Y(`next`)}),[`channel`,`mail`,`tag`].map(e=>s(F,{to:{section:e},children:D(e)},e)),s(`a`,{href:`${e(`responses`)}?tab=articles`,children:A(`nav.articles`)})]})}
export{it as default};