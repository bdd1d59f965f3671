import{$n as z,En as $,Ft as n,Gt as r,Hr as e,Jn as w,Q,Sr as s,Tt as c,Vr as l,ci as u,er as ee,et as E,ft as f,nr as p,pt as m,qr as L,ri as te,si as D,vt as y,wt as ne}from"./shared.js";import{A,C,J,N,S,_,a,b,d,g,j,k,ot as v,r as O,rt as M,ut as x}from"./words.js";import{a as re,c as ie,t as P}from"./Link.js";import{t as F}from"./Loaded.js";import{n as I}from"./Consequences.js";import{h,t as R}from"./Fields.js";import{i,n as B,r as V}from"./NewEntry.js";import{n as H,t as U}from"./progress.js";import{t as W}from"./Invite.js";import{a as G,i as K,n as q,r as T,s as ae,t as oe}from"./Preview.js";var Y=e({note:`Set-up checklist`,save:`Save and continue`,continue:`Continue`,finish:`Finish`,done:`(done)`,company:`Company and hours`,"company.title":`Welcome to Holdfast`,"company.about":`Four short steps lead to your first chat. You can change everything later.`,"company.name":`Company name`,"company.hours":`Chat is open`,"company.always":`At any time`,"company.weekly":`During set hours`,"company.away":`When you are closed or nobody is available, customers can leave a message.`,"company.queue":`Support`,"company.change":`Change the name or the hours of {name}`,team:`Team`,"team.title":`Who answers chats?`,"team.about":`Invite your colleagues now, or start alone and add them later. Customers see these names; select one to change it.`,"team.import":`Import a spreadsheet`,widget:`Widget`,"widget.title":`Make the widget yours`,"widget.about":`The preview shows what customers see on your website.`,test:`Test chat`,"test.title":`Answer your first chat`,"test.about":`Play both sides. This is a real chat, and it appears in your reports.`,"test.available":`Open the inbox in a second tab, and make yourself available.`,"test.desk":`Open the inbox`,"test.ask":`Come back, and ask a question in the widget on this page.`,"test.hours":`Outside your opening hours, it waits until you open.`,"test.answer":`In the inbox, accept the chat and reply.`,"test.done":`Your first chat has reached an agent.`,"test.frame":`Your widget`,next:`Set up next:`,"test.website":`Add it to your website`},{de:()=>l(()=>import(`./setup-de.js`),[],import.meta.url)})
,X=(e,t)=>({...e,values:t,conflicts:[]})
;async function se(e){let t=e.filter(({base:e,values:t})=>!M(e,t)).map(ie)
;if(t.length===0)return[];let n={"If-Match":String(Math.min(...e.map(({version:e})=>e)))}
,r={header:n,body:{edits:t,note:Y(`note`)},timeoutMs:g}
,{errors:z}=await p(`POST /v1/admin/config/changes`,{...r,query:{dry_run:!0}})
;if(z.length>0)return z;let w=await p(`POST /v1/admin/config/changes`,{...r,header:{...n,"Idempotency-Key":s()}})
;return A(w.version),[]}
function Z(e,t){let n=L([])
,{busy:r,error:z,run:w}=f(a)
;return{submit:r=>{r.preventDefault(),w(async()=>{n.value=await j(se(await e())),n.value.length===0&&(H.value=t)
})
},errors:n.value,isBusy:r.value,problem:z.value}}
var o=`support`
;async function ce(e,t,n,r){let[z,w,Q,s,c,l]=await Promise.all([C({section:`agent`,name:ee.peek()?.agent??``}),C({section:`queue`,name:o}),i(e,`service`,o),i(e,`hours`,`office`),N({section:`reports`,name:``}),k(`unit`,{limit:1})])
,u=String(w.base?.unit??J(z.base?.units)[0]??l.entries[0]?.name)
,E={title:t,unit:u,queue:o,...r&&{hours:s.name}}
,f=[X(w,w.base??{...await B(e,`queue`,o,Y(`company.queue`)),unit:u}),X(Q,{...await B(e,`service`,Q.name,t),...E})]
;if(r&&f.push(X(s,n)),f.push(X(c,{zone:n.zone??`UTC`,...c.base})),b(`unit`)===1){let e=await N({section:`unit`,name:u})
;f.push(X(e,{...e.base,title:t}))
}if(J(z.base?.roles).includes(`agent`)){let e=[...new Set([...J(z.base?.queues),o])]
;f.push(X(z,{capacity:3,...z.base,queues:e}))
}return f}
function le(){let e=re()
,t=L(``)
,n=L(!1)
,r=L(V())
,{submit:z,errors:w,isBusy:Q,problem:s}=Z(()=>ce(e,t.value.trim(),r.value,n.value),`team`)
,l=[...new Map(w.map(e=>[e.key,e])).values()]
,u=e=>$(h.Provider,{value:{section:`hours`,isNew:!0,errors:l,warnings:[]},children:$(R,{schema:S(`hours`),path:[],only:[e],value:r.value,base:void 0,onChange:e=>r.value=e})})
;return $(`form`,{class:`admin-fields`,onSubmit:z,children:[$(`div`,{class:`admin-field`,children:[$(`div`,{class:`name`,children:[$(`label`,{for:`company`,children:Y(`company.name`)}),$(`span`,{class:`soft small-text`,children:x(`form.required`)})]}),$(`div`,{children:$(`div`,{class:`control`,children:$(`input`,{id:`company`,class:`field`,dir:`auto`,required:!0,pattern:`.*\\S.*`,autocomplete:`organization`,onInput:({currentTarget:e})=>t.value=e.value})})})]}),u(`zone`),$(`div`,{class:`admin-field`,role:`radiogroup`,"aria-labelledby":`company-hours`,children:[$(`span`,{class:`name`,id:`company-hours`,children:Y(`company.hours`)}),$(`div`,{children:[$(`div`,{class:`admin-checks`,children:[!1,!0].map(e=>$(`label`,{class:`admin-check`,children:[$(`input`,{type:`radio`,name:`hours`,checked:n.value===e,onChange:()=>n.value=e}),Y(e?`company.weekly`:`company.always`)]},e))}),$(`p`,{class:`admin-notes`,children:Y(`company.away`)})]})]}),n.value&&u(`open`),$(I,{kind:`error`,findings:l.filter(({key:e})=>e!==`zone`&&e!==`open`),entries:[]}),$(y,{text:s}),$(`div`,{class:`row`,children:$(c,{primary:!0,type:`submit`,disabled:Q,children:Y(`save`)})})]})}
var ue=8
;function de({service:e}){let{entries:t=[],total:n=0}=m(()=>k(`agent`,{limit:ue}),``,_.value).data.value??{}
;return $(u,{children:[$(`ul`,{class:`admin-rows`,children:[t.map(({name:e,values:t})=>{let n=O({section:`agent`,name:e,values:t})
;return $(`li`,{class:`row`,children:[$(ne,{name:n}),$(P,{to:{section:`agent`,name:e},children:n}),e!==n&&$(`span`,{class:`soft cut`,children:e})]},e)}),n>t.length&&$(`li`,{class:`soft`,children:x(`words.more`,{count:n-t.length})})]}),$(`div`,{class:`row wrap`,children:[$(W,{values:{units:[String(e.base?.unit)],queues:[String(e.base?.queue)]}}),$(P,{class:`button`,to:{page:`import`},children:Y(`team.import`)})]}),$(`div`,{class:`row`,children:$(c,{primary:!0,onClick:()=>H.value=`widget`,children:Y(`continue`)})})]})}
function et({service:e}){let t=L(e.base?.appearance)
,n=v(e.base,`appearance`,t.value)
,{submit:r,errors:z,isBusy:w,problem:Q}=Z(async()=>[X(e,n)],`test`)
;return $(`div`,{class:`service-columns`,children:[$(`form`,{onSubmit:r,children:[$(h.Provider,{value:{section:`service`,isNew:!0,errors:z,warnings:[],controls:ae},children:$(R,{schema:S(`service`),path:[],only:[`appearance`],value:n,base:e.base,onChange:e=>t.value=e.appearance})}),$(I,{kind:`error`,findings:z.filter(({key:e})=>!e?.startsWith(`appearance.`)),entries:[e]}),$(y,{text:Q}),$(`div`,{class:`row`,children:$(c,{primary:!0,type:`submit`,disabled:w,children:Y(`save`)})})]}),$(q,{name:e.name,values:n})]})}
function tt({service:{name:e,base:t},isDone:z}){let w=G(e)
;return $(`div`,{class:`service-columns`,children:[$(`div`,{children:[$(`ol`,{class:`setup-instructions`,children:[$(`li`,{children:[$(`p`,{children:Y(`test.available`)}),$(`a`,{class:`button`,href:E(`admin`,`inbox`).href,target:`holdfast-desk`,children:[$(r,{}),Y(`test.desk`)]})]}),$(`li`,{children:[Y(`test.ask`),` `,t?.hours&&$(P,{to:{section:`service`,name:e,field:`hours`},children:Y(`test.hours`)})]}),$(`li`,{children:Y(`test.answer`)})]}),$(`p`,{class:`row`,role:`status`,children:[z&&$(n,{}),z&&$(`b`,{children:Y(`test.done`)})]}),$(`h3`,{children:Y(`test.website`)}),$(T,{service:e}),$(`div`,{class:`row`,children:$(c,{primary:z,onClick:()=>H.value=null,children:Y(`finish`)})})]}),w?$(`div`,{class:`service-preview`,children:[$(`b`,{class:`row`,children:Y(`test.frame`)}),$(K,{title:Y(`test.frame`),address:w,message:{holdfast:`shown`,on:!0}})]}):$(oe,{})]})}
async function nt(){let{version:e,entries:t}=await k(`service`)
,n=t.find(({name:e})=>e===`support`)??t[0]
;return{service:n&&{section:`service`,name:n.name,version:e,base:n.values}}}
function t(){return $(F,{resource:m(nt,``,_.value),children:({service:e})=>$(rt,{service:e})})}
function rt({service:e}){let t=e&&H.value||`company`
,r=function(e){let t=m(async()=>{if(!e||!z.peek())return!1;let{records:t}=await w(`GET /v1/records`,{query:{service:e,limit:20}})
;return t.some(({agents:e})=>e.length>0)},e)
;return D(()=>{let e=()=>void(t.data.peek()||t.load())
,n=({data:t})=>[`unread`,`talking`].includes(t?.holdfast)&&e()
,r=new AbortController
;return document.addEventListener(`visibilitychange`,e,r),addEventListener(`message`,n,r),()=>r.abort()},[t]),t.data.value??!1}(e?.name??``)
,Q=e=>U.indexOf(t)>e
,s={company:!!e,team:b(`agent`)>1||Q(1),widget:!!e?.base?.appearance||Q(2),test:r}
,c=te(null)
;return D(()=>{document.activeElement===document.body&&c.current?.focus()
},[t]),$(u,{children:[$(`ol`,{class:`setup-steps`,children:U.map((r,z)=>$(`li`,{children:$(`button`,{type:`button`,"aria-current":r===t?`step`:void 0,disabled:!e,onClick:()=>H.value=r,children:[$(`span`,{class:`face ${s[r]?`ours`:``}`,"aria-hidden":`true`,children:s[r]?$(n,{}):z+1}),Y(r),` `,s[r]&&$(`span`,{class:`unseen`,children:Y(`done`)})]})},r))}),$(`div`,{class:`setup-heading`,children:[$(`h2`,{ref:c,tabIndex:-1,children:Y(`${t}.title`)}),$(`p`,{class:`soft`,children:Y(`${t}.about`)})]}),!e&&$(le,{}),e&&t===`company`&&$(P,{to:{section:`service`,name:e.name},children:Y(`company.change`,{name:O(e)})}),e&&t===`team`&&$(de,{service:e}),e&&t===`widget`&&$(et,{service:e}),e&&t===`test`&&$(tt,{service:e,isDone:r}),t===`test`&&$(it,{})]})}
function it(){return $(`p`,{class:`row wrap`,children:[$(`b`,{children:Y(`next`)}),[`channel`,`mail`,`tag`].map(e=>$(P,{to:{section:e},children:d(e)},e)),$(`a`,{href:`${Q(`responses`)}?tab=articles`,children:x(`nav.articles`)})]})}
export{t as default};