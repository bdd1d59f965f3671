import{$n as e,En as t,Ft as n,Gt as r,Hr as i,Jn as a,Q as o,Sr as s,Tt as c,Vr as l,ci as u,er as d,et as f,ft as p,nr as m,pt as h,qr as g,ri as _,si as v,vt as y,wt as b}from"./shared.js";import{A as ee,C as x,J as S,N as C,S as w,_ as T,a as E,b as D,d as O,g as te,j as k,k as A,ot as j,r as M,rt as N,ut as P}from"./words.js";import{a as ne,c as re,t as F}from"./Link.js";import{t as I}from"./Loaded.js";import{n as L}from"./Consequences.js";import{h as R,t as z}from"./Fields.js";import{i as B,n as V,r as H}from"./NewEntry.js";import{n as U,t as W}from"./progress.js";import{t as G}from"./Invite.js";import{a as K,i as q,n as J,r as Y,s as ie,t as ae}from"./Preview.js";var X=i({note:`Set-up checklist`,save:`Save and continue`,continue:`Continue`,finish:`Finish`,done:`(done)`,company:`Company and hours`,"company.title":`Welcome to Holdfast`,"company.about":`Four short steps lead to your first chat. You can change everything later.`,"company.name":`Company name`,"company.hours":`Chat is open`,"company.always":`At any time`,"company.weekly":`During set hours`,"company.away":`When you are closed or nobody is available, customers can leave a message.`,"company.queue":`Support`,"company.change":`Change the name or the hours of {name}`,team:`Team`,"team.title":`Who answers chats?`,"team.about":`Invite your colleagues now, or start alone and add them later. Customers see these names; select one to change it.`,"team.import":`Import a spreadsheet`,widget:`Widget`,"widget.title":`Make the widget yours`,"widget.about":`The preview shows what customers see on your website.`,test:`Test chat`,"test.title":`Answer your first chat`,"test.about":`Play both sides. This is a real chat, and it appears in your reports.`,"test.available":`Open the inbox in a second tab, and make yourself available.`,"test.desk":`Open the inbox`,"test.ask":`Come back, and ask a question in the widget on this page.`,"test.hours":`Outside your opening hours, it waits until you open.`,"test.answer":`In the inbox, accept the chat and reply.`,"test.done":`Your first chat has reached an agent.`,"test.frame":`Your widget`,next:`Set up next:`,"test.website":`Add it to your website`},{de:()=>l(()=>import(`./setup-de.js`),[],import.meta.url)})
,Z=(e,t)=>({...e,values:t,conflicts:[]})
;async function oe(e){let t=e.filter(({base:e,values:t})=>!N(e,t)).map(re)
;if(t.length===0)return[];let n={"If-Match":String(Math.min(...e.map(({version:e})=>e)))}
,r={header:n,body:{edits:t,note:X(`note`)},timeoutMs:te}
,{errors:i}=await m(`POST /v1/admin/config/changes`,{...r,query:{dry_run:!0}})
;if(i.length>0)return i;let a=await m(`POST /v1/admin/config/changes`,{...r,header:{...n,"Idempotency-Key":s()}})
;return ee(a.version),[]}
function Q(e,t){let n=g([])
,{busy:r,error:i,run:a}=p(E)
;return{submit:r=>{r.preventDefault(),a(async()=>{n.value=await k(oe(await e())),n.value.length===0&&(U.value=t)
})
},errors:n.value,isBusy:r.value,problem:i.value}}
var $=`support`
;async function se(e,t,n,r){let[i,a,o,s,c,l]=await Promise.all([x({section:`agent`,name:d.peek()?.agent??``}),x({section:`queue`,name:$}),B(e,`service`,$),B(e,`hours`,`office`),C({section:`reports`,name:``}),A(`unit`,{limit:1})])
,u=String(a.base?.unit??S(i.base?.units)[0]??l.entries[0]?.name)
,f={title:t,unit:u,queue:$,...r&&{hours:s.name}}
,p=[Z(a,a.base??{...await V(e,`queue`,$,X(`company.queue`)),unit:u}),Z(o,{...await V(e,`service`,o.name,t),...f})]
;if(r&&p.push(Z(s,n)),p.push(Z(c,{zone:n.zone??`UTC`,...c.base})),D(`unit`)===1){let e=await C({section:`unit`,name:u})
;p.push(Z(e,{...e.base,title:t}))
}if(S(i.base?.roles).includes(`agent`)){let e=[...new Set([...S(i.base?.queues),$])]
;p.push(Z(i,{capacity:3,...i.base,queues:e}))
}return p}
function ce(){let e=ne()
,n=g(``)
,r=g(!1)
,i=g(H())
,{submit:a,errors:o,isBusy:s,problem:l}=Q(()=>se(e,n.value.trim(),i.value,r.value),`team`)
,u=[...new Map(o.map(e=>[e.key,e])).values()]
,d=e=>t(R.Provider,{value:{section:`hours`,isNew:!0,errors:u,warnings:[]},children:t(z,{schema:w(`hours`),path:[],only:[e],value:i.value,base:void 0,onChange:e=>i.value=e})})
;return t(`form`,{class:`admin-fields`,onSubmit:a,children:[t(`div`,{class:`admin-field`,children:[t(`div`,{class:`name`,children:[t(`label`,{for:`company`,children:X(`company.name`)}),t(`span`,{class:`soft small-text`,children:P(`form.required`)})]}),t(`div`,{children:t(`div`,{class:`control`,children:t(`input`,{id:`company`,class:`field`,dir:`auto`,required:!0,pattern:`.*\\S.*`,autocomplete:`organization`,onInput:({currentTarget:e})=>n.value=e.value})})})]}),d(`zone`),t(`div`,{class:`admin-field`,role:`radiogroup`,"aria-labelledby":`company-hours`,children:[t(`span`,{class:`name`,id:`company-hours`,children:X(`company.hours`)}),t(`div`,{children:[t(`div`,{class:`admin-checks`,children:[!1,!0].map(e=>t(`label`,{class:`admin-check`,children:[t(`input`,{type:`radio`,name:`hours`,checked:r.value===e,onChange:()=>r.value=e}),X(e?`company.weekly`:`company.always`)]},e))}),t(`p`,{class:`admin-notes`,children:X(`company.away`)})]})]}),r.value&&d(`open`),t(L,{kind:`error`,findings:u.filter(({key:e})=>e!==`zone`&&e!==`open`),entries:[]}),t(y,{text:l}),t(`div`,{class:`row`,children:t(c,{primary:!0,type:`submit`,disabled:s,children:X(`save`)})})]})}
var le=8
;function ue({service:e}){let{entries:n=[],total:r=0}=h(()=>A(`agent`,{limit:le}),``,T.value).data.value??{}
;return t(u,{children:[t(`ul`,{class:`admin-rows`,children:[n.map(({name:e,values:n})=>{let r=M({section:`agent`,name:e,values:n})
;return t(`li`,{class:`row`,children:[t(b,{name:r}),t(F,{to:{section:`agent`,name:e},children:r}),e!==r&&t(`span`,{class:`soft cut`,children:e})]},e)}),r>n.length&&t(`li`,{class:`soft`,children:P(`words.more`,{count:r-n.length})})]}),t(`div`,{class:`row wrap`,children:[t(G,{values:{units:[String(e.base?.unit)],queues:[String(e.base?.queue)]}}),t(F,{class:`button`,to:{page:`import`},children:X(`team.import`)})]}),t(`div`,{class:`row`,children:t(c,{primary:!0,onClick:()=>U.value=`widget`,children:X(`continue`)})})]})}
function de({service:e}){let n=g(e.base?.appearance)
,r=j(e.base,`appearance`,n.value)
,{submit:i,errors:a,isBusy:o,problem:s}=Q(async()=>[Z(e,r)],`test`)
;return t(`div`,{class:`service-columns`,children:[t(`form`,{onSubmit:i,children:[t(R.Provider,{value:{section:`service`,isNew:!0,errors:a,warnings:[],controls:ie},children:t(z,{schema:w(`service`),path:[],only:[`appearance`],value:r,base:e.base,onChange:e=>n.value=e.appearance})}),t(L,{kind:`error`,findings:a.filter(({key:e})=>!e?.startsWith(`appearance.`)),entries:[e]}),t(y,{text:s}),t(`div`,{class:`row`,children:t(c,{primary:!0,type:`submit`,disabled:o,children:X(`save`)})})]}),t(J,{name:e.name,values:r})]})}
function et({service:{name:e,base:i},isDone:a}){let o=K(e)
;return t(`div`,{class:`service-columns`,children:[t(`div`,{children:[t(`ol`,{class:`setup-instructions`,children:[t(`li`,{children:[t(`p`,{children:X(`test.available`)}),t(`a`,{class:`button`,href:f(`admin`,`inbox`).href,target:`holdfast-desk`,children:[t(r,{}),X(`test.desk`)]})]}),t(`li`,{children:[X(`test.ask`),` `,i?.hours&&t(F,{to:{section:`service`,name:e,field:`hours`},children:X(`test.hours`)})]}),t(`li`,{children:X(`test.answer`)})]}),t(`p`,{class:`row`,role:`status`,children:[a&&t(n,{}),a&&t(`b`,{children:X(`test.done`)})]}),t(`h3`,{children:X(`test.website`)}),t(Y,{service:e}),t(`div`,{class:`row`,children:t(c,{primary:a,onClick:()=>U.value=null,children:X(`finish`)})})]}),o?t(`div`,{class:`service-preview`,children:[t(`b`,{class:`row`,children:X(`test.frame`)}),t(q,{title:X(`test.frame`),address:o,message:{holdfast:`shown`,on:!0}})]}):t(ae,{})]})}
async function tt(){let{version:e,entries:t}=await A(`service`)
,n=t.find(({name:e})=>e===`support`)??t[0]
;return{service:n&&{section:`service`,name:n.name,version:e,base:n.values}}}
function nt(t){let n=h(async()=>{if(!t||!e.peek())return!1;let{records:n}=await a(`GET /v1/records`,{query:{service:t,limit:20}})
;return n.some(({agents:e})=>e.length>0)},t)
;return v(()=>{let e=()=>void(n.data.peek()||n.load())
,t=({data:t})=>[`unread`,`talking`].includes(t?.holdfast)&&e()
,r=new AbortController
;return document.addEventListener(`visibilitychange`,e,r),addEventListener(`message`,t,r),()=>r.abort()},[n]),n.data.value??!1}
function rt(){return t(I,{resource:h(tt,``,T.value),children:({service:e})=>t(it,{service:e})})}
function it({service:e}){let r=e&&U.value||`company`
,i=nt(e?.name??``)
,a=e=>W.indexOf(r)>e
,o={company:!!e,team:D(`agent`)>1||a(1),widget:!!e?.base?.appearance||a(2),test:i}
,s=_(null)
;return v(()=>{document.activeElement===document.body&&s.current?.focus()
},[r]),t(u,{children:[t(`ol`,{class:`setup-steps`,children:W.map((i,a)=>t(`li`,{children:t(`button`,{type:`button`,"aria-current":i===r?`step`:void 0,disabled:!e,onClick:()=>U.value=i,children:[t(`span`,{class:`face ${o[i]?`ours`:``}`,"aria-hidden":`true`,children:o[i]?t(n,{}):a+1}),X(i),` `,o[i]&&t(`span`,{class:`unseen`,children:X(`done`)})]})},i))}),t(`div`,{class:`setup-heading`,children:[t(`h2`,{ref:s,tabIndex:-1,children:X(`${r}.title`)}),t(`p`,{class:`soft`,children:X(`${r}.about`)})]}),!e&&t(ce,{}),e&&r===`company`&&t(F,{to:{section:`service`,name:e.name},children:X(`company.change`,{name:M(e)})}),e&&r===`team`&&t(ue,{service:e}),e&&r===`widget`&&t(de,{service:e}),e&&r===`test`&&t(et,{service:e,isDone:i}),r===`test`&&t(at,{})]})}
function at(){return t(`p`,{class:`row wrap`,children:[t(`b`,{children:X(`next`)}),[`channel`,`mail`,`tag`].map(e=>t(F,{to:{section:e},children:O(e)},e)),t(`a`,{href:`${o(`responses`)}?tab=articles`,children:P(`nav.articles`)})]})}
export{rt as default};