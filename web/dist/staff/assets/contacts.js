const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./dialogs-ContactDialog.js`,`./shared.js`,`./shared.css`,`./labels.js`,`./dialogs-EditDialog.js`,`./dialogs-FindDialog.js`,`./dialogs-MergeDialog.js`]))=>i.map(i=>d[i])
;import{An as e,Bn as t,Cn as n,Dr as r,En as i,F as a,Fr as o,Gt as s,Hn as c,Jn as l,Jt as u,Nr as d,On as f,Pr as p,Qn as m,Sn as h,Sr as g,Tt as _,Ur as v,Vr as y,Wt as ee,Zt as b,_r as x,bn as S,ci as C,cn as w,dt as T,ei as E,er as D,et as O,ft as k,ii as te,lt as A,nr as j,or as M,pr as ne,pt as re,qr as N,ri as ie,si as P,tn as ae,ut as F,vr as I,vt as L,wt as oe,zt as se}from"./shared.js";import{M as ce,j as R,t as le}from"./talk.js";import{i as z,n as B,r as V,t as ue}from"./labels.js";import{ot as de,st as H}from"./channels.js";var et=A(async()=>(await y(async()=>{let{ContactDialog:e}=await import(`./dialogs-ContactDialog.js`)
;return{ContactDialog:e}},__vite__mapDeps([0,1,2,3]),import.meta.url)).ContactDialog)
,tt=A(async()=>(await y(async()=>{let{EditDialog:e}=await import(`./dialogs-EditDialog.js`)
;return{EditDialog:e}},__vite__mapDeps([4,1,2,3]),import.meta.url)).EditDialog)
,nt=A(async()=>(await y(async()=>{let{FindDialog:e}=await import(`./dialogs-FindDialog.js`)
;return{FindDialog:e}},__vite__mapDeps([5,1,2,3]),import.meta.url)).FindDialog)
,rt=A(async()=>(await y(async()=>{let{MergeDialog:e}=await import(`./dialogs-MergeDialog.js`)
;return{MergeDialog:e}},__vite__mapDeps([6,1,2,3]),import.meta.url)).MergeDialog)
,it=25
,at=class{constructor(e,t=``){this.mayOpen=!0,this.requestedId=e,this.through=t;
let n={path:{contact:e},query:{through:t}}
;this.profile=new F(()=>l(`GET /v1/contacts/{contact}`,n)),this.history=new F(()=>this.readHistory(e,``)),this.notes=new F(()=>l(`GET /v1/contacts/{contact}/notes`,n))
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
;try{await j(`PATCH /v1/contacts/{contact}`,{...this.target(),header:t,body:{id:g(),...e}})
}finally{await this.profile.load()
}}
async changeTags({add:e=[],remove:t=[]}){let n=()=>this.edit({add_tags:e,remove_tags:t})
;await n().catch(e=>e instanceof I&&e.status===412?n():Promise.reject(e))
}
async addNote(e){await j(`POST /v1/contacts/{contact}/notes`,{...this.target(),body:{id:g(),text:e}}),await this.notes.load()
}
async deleteNote(e){let{path:t,query:n}=this.target()
;await j(`DELETE /v1/contacts/{contact}/notes/{note}`,{path:{...t,note:e},query:n}),await this.notes.load()
}
async merge(e,t,n){let r={...this.target(),path:{contact:e}}
;await j(`POST /v1/contacts/{contact}/merge`,{...r,body:{id:g(),from:t,values:n}}),await this.load()
}
async split(e){await j(`POST /v1/contacts/{contact}/split`,{...this.target(),body:{id:g(),member:e}}),await this.load()
}
target(){return{path:{contact:this.id},query:{through:this.through}}}
readHistory(e,t){let n={cursor:t,limit:it}
,r={...n,through:this.through}
,i=async()=>{let{records:t,cursor:r}=await l(`GET /v1/records`,{query:{...n,contact_id:e}})
;return{cursor:r,entries:t.map(e=>({at:e.started,record:e}))}}
;return this.mayOpen?l(`GET /v1/contacts/{contact}/history`,{path:{contact:e},query:r}).catch(e=>{if(!(e instanceof I)||e.retryable||!this.through)throw e;return i()}):i()}
}
;function ot(e,t=``,n=null,r=!0){let i=E(()=>new at(e,t),[e,t])
;return P(()=>(i.mayOpen=r,i.load(),()=>i.cancel()),[i,n,r]),i}
async function U(e,t){await j(`POST /v1/sessions/{session}/identify`,{path:{session:e},body:{id:g(),contact_id:t}})
}
var st=[`holds`,`export`,`erasure`]
;function W({of:e}){if(!m.value)return null;let{href:t,target:n}=O(`inbox`,`admin`)
;return i(a,{label:z(`privacy.menu`),icon:h,worded:!0,children:st.map(r=>i(_,{bare:!0,onClick:()=>open(`${t}?${new URLSearchParams({page:`privacy`,tab:r,...e})}`,n),children:z(`privacy.${r}`)},r))})}
var ct=(e,t={})=>({...e.conversation_attributes,...t,...e.attributes})
;function G(e,t,n){let r=e===`mail`?`email`:e
,i=t.replace(`(0)`,``).replace(/\D/g,``).replace(/^0+/,``)
,a=t.trim().normalize(`NFKC`).toLowerCase()
;return n.some(e=>e.kind===r&&(r===`phone`?i.length>5&&e.value.endsWith(i):e.value===a))}
function lt(e,t){return Object.entries(e).flatMap(([e,n])=>{let r=Object.hasOwn(t,e)?t[e]:void 0
;return r===void 0||r===n?[]:[{key:e,values:[n,r]}]})}
function ut(e,t){let n=new Map(t.map(({key:e,value:t})=>[e.trim(),t.trim()]).filter(([e,t])=>e&&t))
;return{set:Object.fromEntries([...n].filter(([t,n])=>e[t]!==n)),remove:Object.keys(e).filter(e=>!n.has(e))}}
var K=({record:e})=>e!==void 0&&e.ended===null
;function dt(e,t=``){let n=e.filter(({record:e})=>e?.session!==t)
;return[...n.filter(K),...n.filter(e=>!K(e))]}
var en=/^(system\.(knowledge|forwarded_to|asked_by|spam_suspected|continues|returned_wait|was_(spam|answered|late))|staff\.email_cc)$/
;function q({label:e,children:t}){return i(`div`,{children:[i(`dt`,{children:e}),i(`dd`,{children:t})]})}
function J({name:e,value:t}){return e===`system.deferred`||en.test(e)?null:i(`div`,{children:[i(`dt`,{children:V(e)}),i(`dd`,{class:e===`system.summary`?``:`cut`,dir:`auto`,title:t,children:/(^|\.)language$/.test(e)?p(t):i(R,{text:t})})]})}
function Y({identifiers:e}){let t=e.filter(({kind:e})=>e===`email`).map(({value:e})=>e)
,n=e.filter(({kind:e,value:n})=>e!==`channel`||!t.includes(n))
;return i(C,{children:n.map(({kind:e,value:t,scope:n,verified:r})=>i(q,{label:V(e),children:i(`span`,{class:`row`,children:[i(`span`,{class:`cut grow`,dir:`auto`,title:n?`${t} (${n})`:t,children:t}),i(tn,{verified:r})]})},`${e} ${n} ${t}`))})}
function tn({verified:e}){let t=z(e?`verified`:`unverified`)
;return i(`span`,{class:`row`,role:`img`,"aria-label":t,title:t,children:e?i(h,{size:`small`,class:`proved`}):i(S,{size:`small`,class:`soft`})})}
var nn=4
;function rn({contact:e,session:t,selected:n,onOpen:r}){let a=N(!1)
,{busy:o,error:s,run:c}=k()
,{entries:l=[],cursor:u=null}=e.history.data.value??{}
,d=dt(l,t)
;if(d.length===0&&!u)return null;let f=a.value?d:d.slice(0,nn)
;return i(`section`,{class:`contact-section contact-history`,children:[i(`h2`,{children:[z(`history.title`),i(`span`,{class:`small-text soft`,children:u?`${d.length}+`:d.length})]}),i(`ul`,{class:`past`,children:f.map(e=>i(`li`,{children:[e.record&&i(an,{entry:e,record:e.record,selected:n,onOpen:r}),e.item&&i(sn,{at:e.at,item:e.item})]},e.record?.session??e.item?.item_id))}),(f.length<d.length||u)&&i(_,{bare:!0,small:!0,disabled:o.value,onClick:()=>{f.length===d.length&&c(()=>e.loadOlder()),a.value=!0
},children:z(`showMore`)}),i(L,{text:s.value})]})}
function an({entry:e,record:n,selected:r,onOpen:a}){let{session:o,service:s,disposition:l,last_agent:u,channel:d,subject:p}=n
,m=[p?v(p):c(s),l&&t(l),u&&f(u)].filter(Boolean).join(`, `)
;return i(`button`,{type:`button`,"aria-current":r===o?`true`:void 0,title:m,onClick:()=>a(n),children:[i(H,{channel:d,size:`small`}),i(`span`,{class:`cut`,children:[K(e)&&i(`b`,{children:[z(`history.open`),` `]}),!p&&i(de,{channel:d,bare:!0}),` `,m]}),i(X,{at:e.at})]})}
var on=new Map([[`call`,b],[`email`,ae]])
;function sn({at:e,item:{kind:t,title:n,text:r,url:a}}){let o=N(!1)
,s=on.get(t)??u
;return i(C,{children:[i(`button`,{type:`button`,"aria-expanded":o.value,onClick:()=>o.value=!o.value,children:[i(s,{size:`small`}),i(`span`,{class:`cut`,dir:`auto`,children:n}),i(X,{at:e})]}),o.value&&i(`p`,{class:`contact-item`,dir:`auto`,children:i(R,{text:[`${V(t)}: ${n}`,r,a].filter(Boolean).join(`
`)})})]})}
var X=({at:e})=>i(`time`,{dateTime:e,title:d(e),children:o(e)})
;function cn({session:e,revision:t}){let{data:r}=re(()=>l(`GET /v1/sessions/{session}/links`,{path:{session:e}}),e,t)
;return r.value?.links.length?i(`div`,{class:`contact-links`,children:[r.value.links.map(({name:e,title:t,url:n})=>i(`a`,{class:`button low`,href:n,target:`_blank`,rel:`noopener noreferrer`,children:[i(s,{size:`small`}),i(`span`,{class:`cut`,children:t})]},e)),!r.value.verified&&i(`p`,{class:`row small-text`,children:[i(n,{size:`small`}),z(`links.unverified`)]})]}):null}
var ln=2
,Z=new x(`sessionStorage`,M.prefix)
;function un({contact:e,session:t,readOnly:n}){let r=N(!1)
,a=t?`session.${t}`:`contact.${e.id}`
,o=ne(t?M:Z,`desk.${D.value?.agent}.${a}.draft.contact`)
,s=r.value||!!o.value
,c=N(!1)
,{busy:l,error:u,run:d}=k()
,f=e.notes.data.value?.notes
;if(!f||n&&f.length===0)return null;let p=c.value?f:f.slice(0,ln)
,m=()=>{o.value=``,r.value=!1
}
;return i(`section`,{class:`contact-section contact-notes`,children:[i(`h2`,{children:[z(`notes.title`),!n&&!s&&i(_,{bare:!0,small:!0,icon:w,"aria-label":z(`notes.addLong`),onClick:()=>r.value=!0,children:z(`notes.add`)})]}),s&&i(er,{text:o,busy:l.value,onSave:async()=>{let t=o.value.trim()
;(!t||await d(()=>e.addNote(t)))&&m()
},onCancel:m}),i(L,{text:u.value}),p.map(t=>i(dn,{note:t,onDelete:t.deletable&&!n?()=>void d(()=>e.deleteNote(t.note_id)):null},t.note_id)),p.length<f.length&&i(_,{bare:!0,small:!0,onClick:()=>c.value=!0,children:z(`showMore`)})]})}
function dn({note:{text:e,author:t,at:n},onDelete:r}){let a=N(!1)
,s=t.startsWith(`agent:`)?f(t.slice(6)):t.replace(/^key:/,``)
;return i(`div`,{class:`saved-note`,children:[i(ce,{text:e,markdown:!0}),i(`div`,{class:`row`,children:[i(`span`,{class:`small-text soft grow`,children:[s,`, `,o(n)]}),r&&i(_,{small:!0,...a.value?{}:{bare:!0,icon:se,iconLabel:z(`notes.delete`)},onClick:a.value?r:()=>a.value=!0,onBlur:()=>a.value=!1,children:a.value&&z(`notes.confirm`)})]})]})}
function er({text:e,busy:t,onSave:n,onCancel:a}){let o=ie(null)
;return te(()=>void(e.peek()||o.current?.focus()),[]),i(`form`,{class:`new-note`,onSubmit:e=>{e.preventDefault(),n()
},children:[i(`textarea`,{ref:o,class:`field`,rows:2,dir:`auto`,"aria-label":z(`notes.text`),value:e.value,onInput:({currentTarget:t})=>e.value=t.value}),i(`div`,{class:`row`,children:[i(_,{type:`submit`,small:!0,disabled:t,children:z(`save`)}),i(_,{bare:!0,small:!0,onClick:a,children:r(`form.cancel`)})]})]})}
function Q({title:e,contacts:t,action:n,onSelect:r,disabled:a}){return t.length===0?null:i(`section`,{class:`contact-section`,children:[i(`h2`,{children:e}),i(`ul`,{class:`contact-list`,"aria-label":e,children:t.map(e=>i(`li`,{class:`row`,children:[i(`div`,{class:`grow`,children:[i(`p`,{class:`cut`,dir:`auto`,children:B(e)}),i(`p`,{class:`cut small-text soft`,children:ue(e)})]}),r&&i(_,{small:!0,disabled:a,"aria-label":`${n}: ${B(e)}`,onClick:()=>r(e),children:n})]},e.contact_id))})]})}
function tr({contact:t,conversation:n,status:r,actions:o,rareActions:s,readOnly:c=!1,selected:l,onOpen:u,children:d}){let f=N(null)
,{busy:p,error:m,run:h}=k()
,{value:g}=t.profile.data
,{value:v}=t.profile.problem
,y=g?.identifiers??[]
,b=g?ct(g,n?.attributes):n?.attributes??{}
,x=g?.attributes.name??n?.name??(g?B(g):``)
,S=Object.entries(b).filter(([e,t])=>(e!==`name`||t!==x)&&!G(e,t,y))
,w=v?.code===`not_allowed`&&v.details.field===`through`
,E=!g&&(w||!!n?.isOwnStart)
,D=g!==null&&!c
,O=e=>()=>f.value=e
;return i(C,{children:[i(`section`,{class:`contact-section contact-profile`,"data-contact":g?.contact_id,children:[i(`div`,{class:`row who`,children:[i(oe,{name:x,class:`big`}),i(`div`,{class:`grow`,children:[i(`h2`,{dir:`auto`,children:x}),r]}),D&&i(a,{label:z(`menu`),icon:ee,children:[i(_,{bare:!0,onClick:O(`edit`),children:z(`edit.title`)}),i(_,{bare:!0,onClick:O(`find`),children:z(`merge.find`)}),n&&i(_,{bare:!0,onClick:O(`link`),children:z(`link.title`)})]})]}),i(`div`,{class:`contact-actions`,children:o}),i(`dl`,{class:`facts`,children:[i(Y,{identifiers:y}),S.map(([e,t])=>i(J,{name:e,value:t},e)),d]}),i(le,{label:z(`tags.title`),addLabel:z(`tags.add`),tags:g?.tags??[],available:e(n?.unit),onChange:D?e=>void h(()=>t.changeTags(e)):void 0}),n&&i(cn,{session:n.session,revision:n.revision}),i(`div`,{class:`contact-actions`,children:[s,g&&i(W,{of:{contact:g.contact_id}})]}),E&&!c&&i(`p`,{class:`small-text soft`,children:z(`notRouted`)}),i(L,{text:m.value||(v&&!c&&!E?T(v):``)})]}),i(Q,{title:z(`duplicates.title`),contacts:g?.duplicates??[],action:z(`merge.go`),onSelect:D?e=>f.value={merge:e}:null}),i(Q,{title:z(`members.title`),contacts:g?.members??[],action:z(`members.split`),disabled:p.value,onSelect:D?e=>void h(()=>t.split(e.contact_id)):null}),i(rn,{contact:t,session:n?.session,selected:l,onOpen:u}),i(un,{contact:t,session:n?.session,readOnly:c}),i(nr,{contact:t,conversation:n,open:f.value,onChange:e=>f.value=e})]})}
function nr({contact:e,conversation:t,open:n,onChange:r}){let{value:a}=e.profile.data
,o=()=>r(null)
;if(!n||!a)return null;if(n===`edit`)return i(tt,{contact:e,profile:a,onClose:o});if(typeof n==`object`)return i(rt,{contact:e,profile:a,other:n.merge,onClose:o});let s=async({contact_id:e})=>{t&&await U(t.session,e),t?.onLinked?.(e),o()
}
,c=n===`link`
;return i(nt,{title:z(c?`link.title`:`merge.find`),hint:c?z(`link.hint`):``,action:z(c?`link.go`:`merge.next`),except:a.contact_id,onSelect:c?s:async e=>r({merge:e}),onClose:o})}
var rr=250
,$={contacts:[],error:``,isDone:!1}
;function ir(e,t=null){let n=e.trim()
,r=N({q:``,...$})
;return P(()=>{if(n.length<2)return;let e=!0
,t=setTimeout(async()=>{let t=await l(`GET /v1/contacts`,{query:{q:n}}).then(({contacts:e})=>({contacts:e,error:``}),e=>({contacts:[],error:T(e)}))
;e&&(r.value={q:n,...t,isDone:!0})
},rr)
;return()=>{e=!1,clearTimeout(t)
}},[n,t]),r.value.q===n?r.value:$}
export{Y as a,G as c,ot as d,et as f,q as i,W as l,tr as n,ut as o,J as r,lt as s,ir as t,U as u};