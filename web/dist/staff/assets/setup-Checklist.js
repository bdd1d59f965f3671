import{Fn as e,Ir as t,L as n,Ln as r,Lr as i,Mr as a,Pn as o,Sr as s,X as c,Z as l,Zn as u,_r as d,ct as f,gr as p,kn as m,kt as h,ln as g,lt as _,nt as v,yt as y,z as b}from"./shared.js";import{A as ee,D as te,M as x,O as S,S as C,_ as w,a as T,at as E,b as D,d as O,g as ne,k,lt as A,nt as j,q as M,r as N,x as P}from"./words.js";import{a as re,c as ie,t as F}from"./Link.js";import{t as I}from"./Loaded.js";import{n as L}from"./Consequences.js";import{p as R,t as z}from"./Fields.js";import{a as B,i as V,n as H}from"./NewEntry.js";import{n as U,t as W}from"./progress.js";import{t as G}from"./Invite.js";import{a as K,i as q,n as J,r as Y,s as ae,t as oe}from"./Preview.js";var X=d({note:`Set-up checklist`,save:`Save and continue`,continue:`Continue`,finish:`Finish`,done:`(done)`,company:`Company and hours`,"company.title":`Welcome to Holdfast`,"company.about":`Four short steps lead to your first chat. You can change everything later.`,"company.name":`Company name`,"company.hours":`Chat is open`,"company.always":`At any time`,"company.weekly":`During set hours`,"company.away":`When you are closed or nobody is available, customers can leave a message.`,"company.queue":`Support`,"company.change":`Change the name or the hours of {name}`,team:`Team`,"team.title":`Who answers chats?`,"team.about":`Invite your colleagues now, or start alone and add them later. Customers see these names; select one to change it.`,"team.import":`Import a spreadsheet`,widget:`Widget`,"widget.title":`Make the widget yours`,"widget.about":`The preview shows what customers see on your website.`,test:`Test chat`,"test.title":`Answer your first chat`,"test.about":`Play both sides. This is a real chat, and it appears in your reports.`,"test.available":`Open the inbox in a second tab, and make yourself available.`,"test.desk":`Open the inbox`,"test.ask":`Come back, and ask a question in the widget on this page.`,"test.hours":`Outside your opening hours, it waits until you open.`,"test.answer":`In the inbox, accept the chat and reply.`,"test.done":`Your first chat has reached an agent.`,"test.frame":`Your widget`,next:`Set up next:`,"test.website":`Add it to your website`},{de:()=>p(()=>import(`./setup-de.js`),[],import.meta.url)})
,Z=(e,t)=>({...e,values:t,conflicts:[]})
;async function se(e){let t=e.filter(({base:e,values:t})=>!j(e,t)).map(ie)
;if(t.length===0)return[];let n={"If-Match":String(Math.min(...e.map(({version:e})=>e)))}
,i={header:n,body:{edits:t,note:X(`note`)},timeoutMs:ne}
,{errors:a}=await r(`POST /v1/admin/config/changes`,{...i,query:{dry_run:!0}})
;if(a.length>0)return a;let o=await r(`POST /v1/admin/config/changes`,{...i,header:{...n,"Idempotency-Key":u()}})
;return k(o.version),[]}
function Q(e,t){let n=s([])
,{busy:r,error:i,run:a}=c(T)
;return{submit:r=>{r.preventDefault(),a(async()=>{n.value=await ee(se(await e())),n.value.length===0&&(U.value=t)
})
},errors:n.value,isBusy:r.value,problem:i.value}}
var $=`support`
;async function ce(t,n,r,i){let[a,o,s,c,l,u]=await Promise.all([C({section:`agent`,name:e.peek()?.agent??``}),C({section:`queue`,name:$}),B(t,`service`,$),B(t,`hours`,`office`),x({section:`reports`,name:``}),S(`unit`,{limit:1})])
,d=String(o.base?.unit??M(a.base?.units)[0]??u.entries[0]?.name)
,f={title:n,unit:d,queue:$,...i&&{hours:c.name}}
,p=[Z(o,o.base??{...await H(t,`queue`,$,X(`company.queue`)),unit:d}),Z(s,{...await H(t,`service`,s.name,n),...f})]
;if(i&&p.push(Z(c,r)),te.peek()>=3&&p.push(Z(l,{zone:r.zone??`UTC`,...l.base})),D(`unit`)===1){let e=await x({section:`unit`,name:d})
;p.push(Z(e,{...e.base,title:n}))
}if(M(a.base?.roles).includes(`agent`)){let e=[...new Set([...M(a.base?.queues),$])]
;p.push(Z(a,{capacity:3,...a.base,queues:e}))
}return p}
function le(){let e=re()
,t=s(``)
,n=s(!1)
,r=s(V())
,{submit:i,errors:a,isBusy:o,problem:c}=Q(()=>ce(e,t.value.trim(),r.value,n.value),`team`)
,l=[...new Map(a.map(e=>[e.key,e])).values()]
,u=e=>g(R.Provider,{value:{section:`hours`,isNew:!0,errors:l,warnings:[]},children:g(z,{schema:P(`hours`),path:[],only:[e],value:r.value,base:void 0,onChange:e=>r.value=e})})
;return g(`form`,{class:`admin-fields`,onSubmit:i,children:[g(`div`,{class:`admin-field`,children:[g(`div`,{class:`name`,children:[g(`label`,{for:`company`,children:X(`company.name`)}),g(`span`,{class:`soft small-text`,children:A(`form.required`)})]}),g(`div`,{children:g(`div`,{class:`control`,children:g(`input`,{id:`company`,class:`field`,dir:`auto`,required:!0,pattern:`.*\\S.*`,autocomplete:`organization`,onInput:({currentTarget:e})=>t.value=e.value})})})]}),u(`zone`),g(`div`,{class:`admin-field`,role:`radiogroup`,"aria-labelledby":`company-hours`,children:[g(`span`,{class:`name`,id:`company-hours`,children:X(`company.hours`)}),g(`div`,{children:[g(`div`,{class:`admin-checks`,children:[!1,!0].map(e=>g(`label`,{class:`admin-check`,children:[g(`input`,{type:`radio`,name:`hours`,checked:n.value===e,onChange:()=>n.value=e}),X(e?`company.weekly`:`company.always`)]},e))}),g(`p`,{class:`admin-notes`,children:X(`company.away`)})]})]}),n.value&&u(`open`),g(L,{kind:`error`,findings:l.filter(({key:e})=>e!==`zone`&&e!==`open`),entries:[]}),g(v,{text:c}),g(`div`,{class:`row`,children:g(_,{primary:!0,type:`submit`,disabled:o,children:X(`save`)})})]})}
var ue=8
;function de({service:e}){let{entries:t=[],total:n=0}=l(()=>S(`agent`,{limit:ue}),``,w.value).data.value??{}
;return g(i,{children:[g(`ul`,{class:`admin-rows`,children:[t.map(({name:e,values:t})=>{let n=N({section:`agent`,name:e,values:t})
;return g(`li`,{class:`row`,children:[g(f,{name:n}),g(F,{to:{section:`agent`,name:e},children:n}),e!==n&&g(`span`,{class:`soft cut`,children:e})]},e)}),n>t.length&&g(`li`,{class:`soft`,children:A(`words.more`,{count:n-t.length})})]}),g(`div`,{class:`row wrap`,children:[g(G,{values:{units:[String(e.base?.unit)],queues:[String(e.base?.queue)]}}),g(F,{class:`button`,to:{page:`import`},children:X(`team.import`)})]}),g(`div`,{class:`row`,children:g(_,{primary:!0,onClick:()=>U.value=`widget`,children:X(`continue`)})})]})}
function et({service:e}){let t=s(e.base?.appearance)
,n=E(e.base,`appearance`,t.value)
,{submit:r,errors:i,isBusy:a,problem:o}=Q(async()=>[Z(e,n)],`test`)
;return g(`div`,{class:`service-columns`,children:[g(`form`,{onSubmit:r,children:[g(R.Provider,{value:{section:`service`,isNew:!0,errors:i,warnings:[],controls:ae},children:g(z,{schema:P(`service`),path:[],only:[`appearance`],value:n,base:e.base,onChange:e=>t.value=e.appearance})}),g(L,{kind:`error`,findings:i.filter(({key:e})=>!e?.startsWith(`appearance.`)),entries:[e]}),g(v,{text:o}),g(`div`,{class:`row`,children:g(_,{primary:!0,type:`submit`,disabled:a,children:X(`save`)})})]}),g(J,{name:e.name,values:n})]})}
function tt({service:{name:e,base:t},isDone:n}){let r=K(e)
;return g(`div`,{class:`service-columns`,children:[g(`div`,{children:[g(`ol`,{class:`setup-instructions`,children:[g(`li`,{children:[g(`p`,{children:X(`test.available`)}),g(`a`,{class:`button`,href:b(`admin`,`inbox`).href,target:`holdfast-desk`,children:[g(h,{}),X(`test.desk`)]})]}),g(`li`,{children:[X(`test.ask`),` `,t?.hours&&g(F,{to:{section:`service`,name:e,field:`hours`},children:X(`test.hours`)})]}),g(`li`,{children:X(`test.answer`)})]}),g(`p`,{class:`row`,role:`status`,children:[n&&g(y,{}),n&&g(`b`,{children:X(`test.done`)})]}),g(`h3`,{children:X(`test.website`)}),g(Y,{service:e}),g(`div`,{class:`row`,children:g(_,{primary:n,onClick:()=>U.value=null,children:X(`finish`)})})]}),r?g(`div`,{class:`service-preview`,children:[g(`b`,{class:`row`,children:X(`test.frame`)}),g(q,{title:X(`test.frame`),address:r,message:{holdfast:`shown`,on:!0}})]}):g(oe,{})]})}
async function nt(){let{version:e,entries:t}=await S(`service`)
,n=t.find(({name:e})=>e===`support`)??t[0]
;return{service:n&&{section:`service`,name:n.name,version:e,base:n.values}}}
function rt(e){let n=l(async()=>{if(!e||!o.peek())return!1;let{records:t}=await m(`GET /v1/records`,{query:{service:e,limit:20}})
;return t.some(({agents:e})=>e.length>0)},e)
;return t(()=>{let e=()=>void(n.data.peek()||n.load())
,t=({data:t})=>[`unread`,`talking`].includes(t?.holdfast)&&e()
,r=new AbortController
;return document.addEventListener(`visibilitychange`,e,r),addEventListener(`message`,t,r),()=>r.abort()},[n]),n.data.value??!1}
function it(){return g(I,{resource:l(nt,``,w.value),children:({service:e})=>g(at,{service:e})})}
function at({service:e}){let n=e&&U.value||`company`
,r=rt(e?.name??``)
,o=e=>W.indexOf(n)>e
,s={company:!!e,team:D(`agent`)>1||o(1),widget:!!e?.base?.appearance||o(2),test:r}
,c=a(null)
;return t(()=>{document.activeElement===document.body&&c.current?.focus()
},[n]),g(i,{children:[g(`ol`,{class:`setup-steps`,children:W.map((t,r)=>g(`li`,{children:g(`button`,{type:`button`,"aria-current":t===n?`step`:void 0,disabled:!e,onClick:()=>U.value=t,children:[g(`span`,{class:`face ${s[t]?`ours`:``}`,"aria-hidden":`true`,children:s[t]?g(y,{}):r+1}),X(t),` `,s[t]&&g(`span`,{class:`unseen`,children:X(`done`)})]})},t))}),g(`div`,{class:`setup-heading`,children:[g(`h2`,{ref:c,tabIndex:-1,children:X(`${n}.title`)}),g(`p`,{class:`soft`,children:X(`${n}.about`)})]}),!e&&g(le,{}),e&&n===`company`&&g(F,{to:{section:`service`,name:e.name},children:X(`company.change`,{name:N(e)})}),e&&n===`team`&&g(de,{service:e}),e&&n===`widget`&&g(et,{service:e}),e&&n===`test`&&g(tt,{service:e,isDone:r}),n===`test`&&g(ot,{})]})}
function ot(){return g(`p`,{class:`row wrap`,children:[g(`b`,{children:X(`next`)}),[`channel`,`mail`,`tag`].map(e=>g(F,{to:{section:e},children:O(e)},e)),g(`a`,{href:`${n(`responses`)}?tab=articles`,children:A(`nav.articles`)})]})}
export{it as default};