const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./dialogs-ContactDialog.js`,`./shared.js`,`./shared.css`,`./labels.js`,`./dialogs-EditDialog.js`,`./dialogs-FindDialog.js`,`./dialogs-MergeDialog.js`]))=>i.map(i=>d[i])
;import{$n as l,Br as y,Cn as se,D,Dr as i,Er as a,Fn as o,Gn as s,Ir as c,Jt as e,K,Lt as d,Mt as f,Nn as p,Or as m,Pr as h,Rt as g,Vn as _,Vt as v,Wt as t,Xr as b,Yn as x,Zr as S,_t as ee,at as C,br as w,dr as T,dt as E,ei as P,gn as te,hn as O,hr as k,it as A,nt as j,or as ne,pn as re,qn as ie,qr as ae,rt as M,ti as N,tn,tt as n,ur as r,vt as F,xn as R,yn as L}from"./shared.js";import{I,L as ce,n as le,t as ue}from"./talk.js";import{i as z,n as B,r as V,t as de}from"./labels.js";import{ot as H,st}from"./channels.js";var tt=n(async()=>(await h(async()=>{let{ContactDialog:e}=await import(`./dialogs-ContactDialog.js`)
;return{ContactDialog:e}},__vite__mapDeps([0,1,2,3]),import.meta.url)).ContactDialog)
,nt=n(async()=>(await h(async()=>{let{EditDialog:e}=await import(`./dialogs-EditDialog.js`)
;return{EditDialog:e}},__vite__mapDeps([4,1,2,3]),import.meta.url)).EditDialog)
,rt=n(async()=>(await h(async()=>{let{FindDialog:e}=await import(`./dialogs-FindDialog.js`)
;return{FindDialog:e}},__vite__mapDeps([5,1,2,3]),import.meta.url)).FindDialog)
,it=n(async()=>(await h(async()=>{let{MergeDialog:e}=await import(`./dialogs-MergeDialog.js`)
;return{MergeDialog:e}},__vite__mapDeps([6,1,2,3]),import.meta.url)).MergeDialog)
,at=25
,ot=class{constructor(e,t=``){this.mayOpen=!0,this.requestedId=e,this.through=t;
let n={path:{contact:e},query:{through:t}}
;this.profile=new j(()=>_(`GET /v1/contacts/{contact}`,n)),this.history=new j(()=>this.readHistory(e,``)),this.notes=new j(()=>_(`GET /v1/contacts/{contact}/notes`,n))
}
get id(){return this.profile.data.peek()?.contact_id??this.requestedId}
async load(){this.mayOpen?await Promise.all([this.profile.load(),this.history.load(),this.notes.load()]):this.history.data.peek()||await this.history.load()
}
cancel(){for(let e
 of[this.profile,this.history,this.notes])e.cancel()
}
async loadOlder(){let e=this.history.data.peek()
;if(!e?.cursor)return;let t=await this.readHistory(this.id,e.cursor)
;this.history.data.peek()===e&&(this.history.data.value={...t,entries:[...e.entries,...t.entries]})
}
async edit(e){let t={"If-Match":`"${this.profile.data.peek()?.version??0}"`}
;try{await x(`PATCH /v1/contacts/{contact}`,{...this.target(),header:t,body:{id:k(),...e}})
}finally{await this.profile.load()
}}
async changeTags({add:e=[],remove:t=[]}){let n=()=>this.edit({add_tags:e,remove_tags:t})
;await n().catch(e=>e instanceof T&&e.status===412?n():Promise.reject(e))
}
async addNote(e){await x(`POST /v1/contacts/{contact}/notes`,{...this.target(),body:{id:k(),text:e}}),await this.notes.load()
}
async deleteNote(e){let{path:t,query:n}=this.target()
;await x(`DELETE /v1/contacts/{contact}/notes/{note}`,{path:{...t,note:e},query:n}),await this.notes.load()
}
async merge(e,t,n){let r={...this.target(),path:{contact:e}}
;await x(`POST /v1/contacts/{contact}/merge`,{...r,body:{id:k(),from:t,values:n}}),await this.load()
}
async split(e){await x(`POST /v1/contacts/{contact}/split`,{...this.target(),body:{id:k(),member:e}}),await this.load()
}
target(){return{path:{contact:this.id},query:{through:this.through}}}
readHistory(e,t){let n={cursor:t,limit:at}
,r={...n,through:this.through}
,i=async()=>{let{records:t,cursor:r}=await _(`GET /v1/records`,{query:{...n,contact_id:e}})
;return{cursor:r,entries:t.map(e=>({at:e.started,record:e}))}}
;return this.mayOpen?_(`GET /v1/contacts/{contact}/history`,{path:{contact:e},query:r}).catch(e=>{if(!(e instanceof T)||e.retryable||!this.through)throw e;return i()}):i()}
}
;function et(e,t=``,n=null,r=!0){let i=ae(()=>new ot(e,t),[e,t])
;return P(()=>(i.mayOpen=r,i.load(),()=>i.cancel()),[i,n,r]),i}
async function U(e,t){await x(`POST /v1/sessions/{session}/identify`,{path:{session:e},body:{id:k(),contact_id:t}})
}
var W=[`holds`,`export`,`erasure`]
;function G({of:e}){if(!s.value)return null;let{href:t,target:n}=K(`inbox`,`admin`)
;return L(D,{label:z(`privacy.menu`),icon:O,worded:!0,children:W.map(r=>L(F,{bare:!0,onClick:()=>open(`${t}?${new URLSearchParams({page:`privacy`,tab:r,...e})}`,n),children:z(`privacy.${r}`)},r))})}
var ct=(e,t={})=>({...e.conversation_attributes,...t,...e.attributes})
;function u(e,t,n){let r=e===`mail`?`email`:e
,i=t.replace(`(0)`,``).replace(/\D/g,``).replace(/^0+/,``)
,a=t.trim().normalize(`NFKC`).toLowerCase()
;return n.some(e=>e.kind===r&&(r===`phone`?i.length>5&&e.value.endsWith(i):e.value===a))}
function lt(e,t){return Object.entries(e).flatMap(([e,n])=>{let r=Object.hasOwn(t,e)?t[e]:void 0
;return r===void 0||r===n?[]:[{key:e,values:[n,r]}]})}
function ut(e,t){let n=new Map(t.map(({key:e,value:t})=>[e.trim(),t.trim()]).filter(([e,t])=>e&&t))
;return{set:Object.fromEntries([...n].filter(([t,n])=>e[t]!==n)),remove:Object.keys(e).filter(e=>!n.has(e))}}
var q=({record:e})=>e!==void 0&&e.ended===null
;function dt(e,t=``){let n=e.filter(({record:e})=>e?.session!==t)
;return[...n.filter(q),...n.filter(e=>!q(e))]}
var en=/^(system\.(knowledge|forwarded_to|asked_by|spam_suspected|continues|returned_wait|was_(spam|answered|late))|staff\.email_cc)$/
;function J({label:e,children:t}){return L(`div`,{children:[L(`dt`,{children:e}),L(`dd`,{children:t})]})}
function Y({name:e,value:t}){return e===`system.deferred`||en.test(e)?null:L(`div`,{children:[L(`dt`,{children:V(e)}),L(`dd`,{class:e===`system.summary`?``:`cut`,dir:`auto`,title:t,children:/(^|\.)language$/.test(e)?i(t):L(I,{text:t})})]})}
function X({identifiers:e}){let t=e.filter(({kind:e})=>e===`email`).map(({value:e})=>e)
,n=e.filter(({kind:e,value:n})=>e!==`channel`||!t.includes(n))
;return L(N,{children:n.map(({kind:e,value:t,scope:n,verified:r})=>L(J,{label:V(e),children:L(`span`,{class:`row`,children:[L(`span`,{class:`cut grow`,dir:`auto`,title:n?`${t} (${n})`:t,children:t}),L(oe,{verified:r})]})},`${e} ${n} ${t}`))})}
function oe({verified:e}){let t=z(e?`verified`:`unverified`)
;return L(`span`,{class:`row`,role:`img`,"aria-label":t,title:t,children:e?L(O,{size:`small`,class:`proved`}):L(re,{size:`small`,class:`soft`})})}
var nn=4
;function rn({contact:e,session:t,selected:n,onOpen:r}){let i=y(!1)
,{busy:a,error:o,run:s}=A()
,{entries:c=[],cursor:l=null}=e.history.data.value??{}
,K=dt(c,t)
;if(K.length===0&&!l)return null;let d=i.value?K:K.slice(0,nn)
;return L(`section`,{class:`contact-section contact-history`,children:[L(`h2`,{children:[z(`history.title`),L(`span`,{class:`small-text soft`,children:l?`${K.length}+`:K.length})]}),L(`ul`,{class:`past`,children:d.map(e=>L(`li`,{children:[e.record&&L(an,{entry:e,record:e.record,selected:n,onOpen:r}),e.item&&L(sn,{at:e.at,item:e.item})]},e.record?.session??e.item?.item_id))}),(d.length<K.length||l)&&L(F,{bare:!0,small:!0,disabled:a.value,onClick:()=>{d.length===K.length&&s(()=>e.loadOlder()),i.value=!0
},children:z(`showMore`)}),L(E,{text:o.value})]})}
function an({entry:e,record:t,selected:n,onOpen:r}){let{session:i,service:a,disposition:s,last_agent:l,channel:K,subject:d}=t
,f=[d?c(d):o(a),s&&p(s),l&&R(l)].filter(Boolean).join(`, `)
;return L(`button`,{type:`button`,"aria-current":n===i?`true`:void 0,title:f,onClick:()=>r(t),children:[L(st,{channel:K,size:`small`}),L(`span`,{class:`cut`,children:[q(e)&&L(`b`,{children:[z(`history.open`),` `]}),!d&&L(H,{channel:K,bare:!0}),` `,f]}),L(Z,{at:e.at})]})}
var on=new Map([[`call`,t],[`email`,e]])
;function sn({at:e,item:{kind:t,title:n,text:r,url:i}}){let a=y(!1)
,o=on.get(t)??v
;return L(N,{children:[L(`button`,{type:`button`,"aria-expanded":a.value,onClick:()=>a.value=!a.value,children:[L(o,{size:`small`}),L(`span`,{class:`cut`,dir:`auto`,children:n}),L(Z,{at:e})]}),a.value&&L(`p`,{class:`contact-item`,dir:`auto`,children:L(I,{text:[`${V(t)}: ${n}`,r,i].filter(Boolean).join(`
`)})})]})}
var Z=({at:e})=>L(`time`,{dateTime:e,title:a(e),children:m(e)})
;function cn({session:e,revision:t}){let{data:n}=C(()=>_(`GET /v1/sessions/{session}/links`,{path:{session:e}}),e,t)
;return n.value?.links.length?L(`div`,{class:`contact-links`,children:[n.value.links.map(({name:e,title:t,url:n})=>L(`a`,{class:`button low`,href:n,target:`_blank`,rel:`noopener noreferrer`,children:[L(g,{size:`small`}),L(`span`,{class:`cut`,children:t})]},e)),!n.value.verified&&L(`p`,{class:`row small-text`,children:[L(te,{size:`small`}),z(`links.unverified`)]})]}):null}
var ln=2
,un=new r(`sessionStorage`,l.prefix)
;function dn({contact:e,session:t,readOnly:n}){let r=y(!1)
,i=t?`session.${t}`:`contact.${e.id}`
,a=ne(t?l:un,`desk.${ie.value?.agent}.${i}.draft.contact`)
,o=r.value||!!a.value
,s=y(!1)
,{busy:c,error:K,run:d}=A()
,f=e.notes.data.value?.notes
;if(!f||n&&f.length===0)return null;let p=s.value?f:f.slice(0,ln)
,m=()=>{a.value=``,r.value=!1
}
;return L(`section`,{class:`contact-section contact-notes`,children:[L(`h2`,{children:[z(`notes.title`),!n&&!o&&L(F,{bare:!0,small:!0,icon:tn,"aria-label":z(`notes.addLong`),onClick:()=>r.value=!0,children:z(`notes.add`)})]}),o&&L(tr,{text:a,busy:c.value,onSave:async()=>{let t=a.value.trim()
;(!t||await d(()=>e.addNote(t)))&&m()
},onCancel:m}),L(E,{text:K.value}),p.map(t=>L(er,{note:t,onDelete:t.deletable&&!n?()=>void d(()=>e.deleteNote(t.note_id)):null},t.note_id)),p.length<f.length&&L(F,{bare:!0,small:!0,onClick:()=>s.value=!0,children:z(`showMore`)})]})}
function er({note:{text:e,author:t,at:n},onDelete:r}){let i=y(!1)
,a=t.startsWith(`agent:`)?R(t.slice(6)):t.replace(/^key:/,``)
;return L(`div`,{class:`saved-note`,children:[L(ce,{text:e,markdown:!0}),L(`div`,{class:`row`,children:[L(`span`,{class:`small-text soft grow`,children:[a,`, `,m(n)]}),r&&L(F,{small:!0,...i.value?{}:{bare:!0,icon:f,iconLabel:z(`notes.delete`)},onClick:i.value?r:()=>i.value=!0,onBlur:()=>i.value=!1,children:i.value&&z(`notes.confirm`)})]})]})}
function tr({text:e,busy:t,onSave:n,onCancel:r}){let i=b(null)
;return S(()=>void(e.peek()||i.current?.focus()),[]),L(`form`,{class:`new-note`,onSubmit:e=>{e.preventDefault(),n()
},children:[L(`textarea`,{ref:i,class:`field`,rows:2,dir:`auto`,"aria-label":z(`notes.text`),value:e.value,onInput:({currentTarget:t})=>e.value=t.value}),L(`div`,{class:`row`,children:[L(F,{type:`submit`,small:!0,disabled:t,children:z(`save`)}),L(F,{bare:!0,small:!0,onClick:r,children:w(`form.cancel`)})]})]})}
function Q({title:e,contacts:t,action:n,onSelect:r,disabled:i}){return t.length===0?null:L(`section`,{class:`contact-section`,children:[L(`h2`,{children:e}),L(`ul`,{class:`contact-list`,"aria-label":e,children:t.map(e=>L(`li`,{class:`row`,children:[L(`div`,{class:`grow`,children:[L(`p`,{class:`cut`,dir:`auto`,children:B(e)}),L(`p`,{class:`cut small-text soft`,children:de(e)})]}),r&&L(F,{small:!0,disabled:i,"aria-label":`${n}: ${B(e)}`,onClick:()=>r(e),children:n})]},e.contact_id))})]})}
function nr({contact:e,conversation:t,status:n,actions:r,sections:i,rareActions:a,readOnly:o=!1,selected:s,onOpen:c,children:l}){let K=y(null)
,{busy:f,error:p,run:m}=A()
,{value:h}=e.profile.data
,{value:g}=e.profile.problem
,_=h?.identifiers??[]
,v=h?ct(h,t?.attributes):t?.attributes??{}
,b=h?.attributes.name??t?.name??(h?B(h):``)
,x=Object.entries(v).filter(([e,n])=>(e!==`name`||n!==b)&&!t?.hidden?.includes(e)&&!u(e,n,_))
,S=g?.code===`not_allowed`&&g.details.field===`through`
,C=!h&&(S||!!t?.isOwnStart)
,w=h!==null&&!o
,T=e=>()=>K.value=e
;return L(N,{children:[L(`section`,{class:`contact-section contact-profile`,"data-contact":h?.contact_id,children:[L(`div`,{class:`row who`,children:[L(ee,{name:b,class:`big ${le(b)}`}),L(`div`,{class:`grow`,children:[L(`h2`,{dir:`auto`,children:b}),n]}),w&&L(D,{label:z(`menu`),icon:d,children:[L(F,{bare:!0,onClick:T(`edit`),children:z(`edit.title`)}),L(F,{bare:!0,onClick:T(`find`),children:z(`merge.find`)}),t&&L(F,{bare:!0,onClick:T(`link`),children:z(`link.title`)})]})]}),L(`div`,{class:`contact-actions`,children:r}),L(`dl`,{class:`facts`,children:[L(X,{identifiers:_}),x.map(([e,t])=>L(Y,{name:e,value:t},e)),l]}),L(ue,{creates:!0,label:z(`tags.title`),addLabel:z(`tags.add`),tags:h?.tags??[],available:se(t?.unit),onChange:w?t=>void m(()=>e.changeTags(t)):void 0}),t&&L(cn,{session:t.session,revision:t.revision}),C&&!o&&L(`p`,{class:`small-text soft`,children:z(`notRouted`)}),L(E,{text:p.value||(g&&!o&&!C?M(g):``)})]}),i,L(Q,{title:z(`duplicates.title`),contacts:h?.duplicates??[],action:z(`merge.go`),onSelect:w?e=>K.value={merge:e}:null}),L(Q,{title:z(`members.title`),contacts:h?.members??[],action:z(`members.split`),disabled:f.value,onSelect:w?t=>void m(()=>e.split(t.contact_id)):null}),L(rn,{contact:e,session:t?.session,selected:s,onOpen:c}),L(dn,{contact:e,session:t?.session,readOnly:o}),L(`div`,{class:`contact-actions rare`,children:[a,h&&L(G,{of:{contact:h.contact_id}})]}),L(rr,{contact:e,conversation:t,open:K.value,onChange:e=>K.value=e})]})}
function rr({contact:e,conversation:t,open:n,onChange:r}){let{value:i}=e.profile.data
,a=()=>r(null)
;if(!n||!i)return null;if(n===`edit`)return L(nt,{contact:e,profile:i,onClose:a});if(typeof n==`object`)return L(it,{contact:e,profile:i,other:n.merge,onClose:a});let o=async({contact_id:e})=>{t&&await U(t.session,e),t?.onLinked?.(e),a()
}
,s=n===`link`
;return L(rt,{title:z(s?`link.title`:`merge.find`),hint:s?z(`link.hint`):``,action:z(s?`link.go`:`merge.next`),except:i.contact_id,onSelect:s?o:async e=>r({merge:e}),onClose:a})}
var ir=250
,$={contacts:[],error:``,isDone:!1}
;function ar(e,t=null){let n=e.trim()
,r=y({q:``,...$})
;return P(()=>{if(n.length<2)return;let e=!0
,t=setTimeout(async()=>{let t=await _(`GET /v1/contacts`,{query:{q:n}}).then(({contacts:e})=>({contacts:e,error:``}),e=>({contacts:[],error:M(e)}))
;e&&(r.value={q:n,...t,isDone:!0})
},ir)
;return()=>{e=!1,clearTimeout(t)
}},[n,t]),r.value.q===n?r.value:$}
export{X as a,u as c,et as d,tt as f,J as i,G as l,nr as n,ut as o,Y as r,lt as s,ar as t,U as u};