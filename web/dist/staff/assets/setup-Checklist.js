import{$ as e,$n as t,Ct as n,Fr as r,Ir as i,Jn as a,Nt as o,St as s,Ut as c,Vr as l,Z as u,Zr as d,dt as f,er as ee,gr as te,gt as p,ni as m,nr as h,ti as g,ut as _,wn as v}from"./shared.js";import{A as ne,D as re,M as y,O as b,S as x,_ as S,a as C,at as w,b as T,d as E,g as D,k as ie,lt as O,nt as k,q as A,r as j,x as M}from"./words.js";import{a as N,c as ae,t as P}from"./Link.js";import{t as F}from"./Loaded.js";import{n as I}from"./Consequences.js";import{p as L,t as R}from"./Fields.js";import{a as z,i as B,n as V}from"./NewEntry.js";import{n as H,t as U}from"./progress.js";import{t as W}from"./Invite.js";import{a as G,i as K,n as q,r as J,s as Y,t as oe}from"./Preview.js";var X=i({note:`Set-up checklist`,save:`Save and continue`,continue:`Continue`,finish:`Finish`,done:`(done)`,company:`Company and hours`,"company.title":`Welcome to Holdfast`,"company.about":`Four short steps lead to your first chat. You can change everything later.`,"company.name":`Company name`,"company.hours":`Chat is open`,"company.always":`At any time`,"company.weekly":`During set hours`,"company.away":`When you are closed or nobody is available, customers can leave a message.`,"company.queue":`Support`,"company.change":`Change the name or the hours of {name}`,team:`Team`,"team.title":`Who answers chats?`,"team.about":`Invite your colleagues now, or start alone and add them later. Customers see these names; select one to change it.`,"team.import":`Import a spreadsheet`,widget:`Widget`,"widget.title":`Make the widget yours`,"widget.about":`The preview shows what customers see on your website.`,test:`Test chat`,"test.title":`Answer your first chat`,"test.about":`Play both sides. This is a real chat, and it appears in your reports.`,"test.available":`Open the inbox in a second tab, and make yourself available.`,"test.desk":`Open the inbox`,"test.ask":`Come back, and ask a question in the widget on this page.`,"test.hours":`Outside your opening hours, it waits until you open.`,"test.answer":`In the inbox, accept the chat and reply.`,"test.done":`Your first chat has reached an agent.`,"test.frame":`Your widget`,next:`Set up next:`,"test.website":`Add it to your website`},{de:()=>r(()=>import(`./setup-de.js`),[],import.meta.url)})
,Z=(e,t)=>({...e,values:t,conflicts:[]})
;async function se(e){let t=e.filter(({base:e,values:t})=>!k(e,t)).map(ae)
;if(t.length===0)return[];let n={"If-Match":String(Math.min(...e.map(({version:e})=>e)))}
,r={header:n,body:{edits:t,note:X(`note`)},timeoutMs:D}
,{errors:i}=await h(`POST /v1/admin/config/changes`,{...r,query:{dry_run:!0}})
;if(i.length>0)return i;let a=await h(`POST /v1/admin/config/changes`,{...r,header:{...n,"Idempotency-Key":te()}})
;return ie(a.version),[]}
function Q(e,t){let n=l([])
,{busy:r,error:i,run:a}=_(C)
;return{submit:r=>{r.preventDefault(),a(async()=>{n.value=await ne(se(await e())),n.value.length===0&&(H.value=t)
})
},errors:n.value,isBusy:r.value,problem:i.value}}
var $=`support`
;async function ce(e,t,n,r){let[i,a,o,s,c,l]=await Promise.all([x({section:`agent`,name:ee.peek()?.agent??``}),x({section:`queue`,name:$}),z(e,`service`,$),z(e,`hours`,`office`),y({section:`reports`,name:``}),b(`unit`,{limit:1})])
,u=String(a.base?.unit??A(i.base?.units)[0]??l.entries[0]?.name)
,d={title:t,unit:u,queue:$,...r&&{hours:s.name}}
,f=[Z(a,a.base??{...await V(e,`queue`,$,X(`company.queue`)),unit:u}),Z(o,{...await V(e,`service`,o.name,t),...d})]
;if(r&&f.push(Z(s,n)),re.peek()>=3&&f.push(Z(c,{zone:n.zone??`UTC`,...c.base})),T(`unit`)===1){let e=await y({section:`unit`,name:u})
;f.push(Z(e,{...e.base,title:t}))
}if(A(i.base?.roles).includes(`agent`)){let e=[...new Set([...A(i.base?.queues),$])]
;f.push(Z(i,{capacity:3,...i.base,queues:e}))
}return f}
function le(){let e=N()
,t=l(``)
,r=l(!1)
,i=l(B())
,{submit:a,errors:o,isBusy:s,problem:c}=Q(()=>ce(e,t.value.trim(),i.value,r.value),`team`)
,u=[...new Map(o.map(e=>[e.key,e])).values()]
,d=e=>v(L.Provider,{value:{section:`hours`,isNew:!0,errors:u,warnings:[]},children:v(R,{schema:M(`hours`),path:[],only:[e],value:i.value,base:void 0,onChange:e=>i.value=e})})
;return v(`form`,{class:`admin-fields`,onSubmit:a,children:[v(`div`,{class:`admin-field`,children:[v(`div`,{class:`name`,children:[v(`label`,{for:`company`,children:X(`company.name`)}),v(`span`,{class:`soft small-text`,children:O(`form.required`)})]}),v(`div`,{children:v(`div`,{class:`control`,children:v(`input`,{id:`company`,class:`field`,dir:`auto`,required:!0,pattern:`.*\\S.*`,autocomplete:`organization`,onInput:({currentTarget:e})=>t.value=e.value})})})]}),d(`zone`),v(`div`,{class:`admin-field`,role:`radiogroup`,"aria-labelledby":`company-hours`,children:[v(`span`,{class:`name`,id:`company-hours`,children:X(`company.hours`)}),v(`div`,{children:[v(`div`,{class:`admin-checks`,children:[!1,!0].map(e=>v(`label`,{class:`admin-check`,children:[v(`input`,{type:`radio`,name:`hours`,checked:r.value===e,onChange:()=>r.value=e}),X(e?`company.weekly`:`company.always`)]},e))}),v(`p`,{class:`admin-notes`,children:X(`company.away`)})]})]}),r.value&&d(`open`),v(I,{kind:`error`,findings:u.filter(({key:e})=>e!==`zone`&&e!==`open`),entries:[]}),v(p,{text:c}),v(`div`,{class:`row`,children:v(n,{primary:!0,type:`submit`,disabled:s,children:X(`save`)})})]})}
var ue=8
;function de({service:e}){let{entries:t=[],total:r=0}=f(()=>b(`agent`,{limit:ue}),``,S.value).data.value??{}
;return v(m,{children:[v(`ul`,{class:`admin-rows`,children:[t.map(({name:e,values:t})=>{let n=j({section:`agent`,name:e,values:t})
;return v(`li`,{class:`row`,children:[v(s,{name:n}),v(P,{to:{section:`agent`,name:e},children:n}),e!==n&&v(`span`,{class:`soft cut`,children:e})]},e)}),r>t.length&&v(`li`,{class:`soft`,children:O(`words.more`,{count:r-t.length})})]}),v(`div`,{class:`row wrap`,children:[v(W,{values:{units:[String(e.base?.unit)],queues:[String(e.base?.queue)]}}),v(P,{class:`button`,to:{page:`import`},children:X(`team.import`)})]}),v(`div`,{class:`row`,children:v(n,{primary:!0,onClick:()=>H.value=`widget`,children:X(`continue`)})})]})}
function et({service:e}){let t=l(e.base?.appearance)
,r=w(e.base,`appearance`,t.value)
,{submit:i,errors:a,isBusy:o,problem:s}=Q(async()=>[Z(e,r)],`test`)
;return v(`div`,{class:`service-columns`,children:[v(`form`,{onSubmit:i,children:[v(L.Provider,{value:{section:`service`,isNew:!0,errors:a,warnings:[],controls:Y},children:v(R,{schema:M(`service`),path:[],only:[`appearance`],value:r,base:e.base,onChange:e=>t.value=e.appearance})}),v(I,{kind:`error`,findings:a.filter(({key:e})=>!e?.startsWith(`appearance.`)),entries:[e]}),v(p,{text:s}),v(`div`,{class:`row`,children:v(n,{primary:!0,type:`submit`,disabled:o,children:X(`save`)})})]}),v(q,{name:e.name,values:r})]})}
function tt({service:{name:t,base:r},isDone:i}){let a=G(t)
;return v(`div`,{class:`service-columns`,children:[v(`div`,{children:[v(`ol`,{class:`setup-instructions`,children:[v(`li`,{children:[v(`p`,{children:X(`test.available`)}),v(`a`,{class:`button`,href:e(`admin`,`inbox`).href,target:`holdfast-desk`,children:[v(c,{}),X(`test.desk`)]})]}),v(`li`,{children:[X(`test.ask`),` `,r?.hours&&v(P,{to:{section:`service`,name:t,field:`hours`},children:X(`test.hours`)})]}),v(`li`,{children:X(`test.answer`)})]}),v(`p`,{class:`row`,role:`status`,children:[i&&v(o,{}),i&&v(`b`,{children:X(`test.done`)})]}),v(`h3`,{children:X(`test.website`)}),v(J,{service:t}),v(`div`,{class:`row`,children:v(n,{primary:i,onClick:()=>H.value=null,children:X(`finish`)})})]}),a?v(`div`,{class:`service-preview`,children:[v(`b`,{class:`row`,children:X(`test.frame`)}),v(K,{title:X(`test.frame`),address:a,message:{holdfast:`shown`,on:!0}})]}):v(oe,{})]})}
async function nt(){let{version:e,entries:t}=await b(`service`)
,n=t.find(({name:e})=>e===`support`)??t[0]
;return{service:n&&{section:`service`,name:n.name,version:e,base:n.values}}}
function rt(e){let n=f(async()=>{if(!e||!t.peek())return!1;let{records:n}=await a(`GET /v1/records`,{query:{service:e,limit:20}})
;return n.some(({agents:e})=>e.length>0)},e)
;return g(()=>{let e=()=>void(n.data.peek()||n.load())
,t=({data:t})=>[`unread`,`talking`].includes(t?.holdfast)&&e()
,r=new AbortController
;return document.addEventListener(`visibilitychange`,e,r),addEventListener(`message`,t,r),()=>r.abort()},[n]),n.data.value??!1}
function it(){return v(F,{resource:f(nt,``,S.value),children:({service:e})=>v(at,{service:e})})}
function at({service:e}){let t=e&&H.value||`company`
,n=rt(e?.name??``)
,r=e=>U.indexOf(t)>e
,i={company:!!e,team:T(`agent`)>1||r(1),widget:!!e?.base?.appearance||r(2),test:n}
,a=d(null)
;return g(()=>{document.activeElement===document.body&&a.current?.focus()
},[t]),v(m,{children:[v(`ol`,{class:`setup-steps`,children:U.map((n,r)=>v(`li`,{children:v(`button`,{type:`button`,"aria-current":n===t?`step`:void 0,disabled:!e,onClick:()=>H.value=n,children:[v(`span`,{class:`face ${i[n]?`ours`:``}`,"aria-hidden":`true`,children:i[n]?v(o,{}):r+1}),X(n),` `,i[n]&&v(`span`,{class:`unseen`,children:X(`done`)})]})},n))}),v(`div`,{class:`setup-heading`,children:[v(`h2`,{ref:a,tabIndex:-1,children:X(`${t}.title`)}),v(`p`,{class:`soft`,children:X(`${t}.about`)})]}),!e&&v(le,{}),e&&t===`company`&&v(P,{to:{section:`service`,name:e.name},children:X(`company.change`,{name:j(e)})}),e&&t===`team`&&v(de,{service:e}),e&&t===`widget`&&v(et,{service:e}),e&&t===`test`&&v(tt,{service:e,isDone:n}),t===`test`&&v(ot,{})]})}
function ot(){return v(`p`,{class:`row wrap`,children:[v(`b`,{children:X(`next`)}),[`channel`,`mail`,`tag`].map(e=>v(P,{to:{section:e},children:E(e)},e)),v(`a`,{href:`${u(`responses`)}?tab=articles`,children:O(`nav.articles`)})]})}
export{it as default};