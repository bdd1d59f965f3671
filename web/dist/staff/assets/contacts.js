const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./dialogs-ContactDialog.js`,`./shared.js`,`./shared.css`,`./labels.js`,`./dialogs-EditDialog.js`,`./dialogs-FindDialog.js`,`./dialogs-MergeDialog.js`]))=>i.map(i=>d[i])
;import{An as e,Ar as t,Cn as n,En as r,F as i,Gn as a,Gt as o,Ir as s,Jt as c,Kr as l,Lr as u,On as d,Rn as f,Rr as p,Sn as m,Tr as h,Tt as g,Un as _,Wr as v,Wt as ee,Xr as y,Zn as b,Zt as x,ar as S,bn as C,cn as w,di as T,dt as E,et as D,ft as O,lt as k,oi as te,pt as ne,ri as re,si as ie,tn as ae,tr as oe,ui as A,ut as j,vt as M,wt as se,xr as N,zt as ce}from"./shared.js";import{A as le,k as P,t as ue}from"./talk.js";import{i as F,n as I,r as L,t as de}from"./labels.js";import{ot as R,st as z}from"./channels.js";var B=k(async()=>(await v(async()=>{let{ContactDialog:e}=await import(`./dialogs-ContactDialog.js`)
;return{ContactDialog:e}},__vite__mapDeps([0,1,2,3]),import.meta.url)).ContactDialog)
,V=k(async()=>(await v(async()=>{let{EditDialog:e}=await import(`./dialogs-EditDialog.js`)
;return{EditDialog:e}},__vite__mapDeps([4,1,2,3]),import.meta.url)).EditDialog)
,H=k(async()=>(await v(async()=>{let{FindDialog:e}=await import(`./dialogs-FindDialog.js`)
;return{FindDialog:e}},__vite__mapDeps([5,1,2,3]),import.meta.url)).FindDialog)
,et=k(async()=>(await v(async()=>{let{MergeDialog:e}=await import(`./dialogs-MergeDialog.js`)
;return{MergeDialog:e}},__vite__mapDeps([6,1,2,3]),import.meta.url)).MergeDialog)
,tt=25
,nt=class{constructor(e,t=``){this.mayOpen=!0,this.requestedId=e,this.through=t;
let n={path:{contact:e},query:{through:t}}
;this.profile=new j(()=>b(`GET /v1/contacts/{contact}`,n)),this.history=new j(()=>this.readHistory(e,``)),this.notes=new j(()=>b(`GET /v1/contacts/{contact}/notes`,n))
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
;try{await S(`PATCH /v1/contacts/{contact}`,{...this.target(),header:t,body:{id:h(),...e}})
}finally{await this.profile.load()
}}
async changeTags({add:e=[],remove:t=[]}){let n=()=>this.edit({add_tags:e,remove_tags:t})
;await n().catch(e=>e instanceof N&&e.status===412?n():Promise.reject(e))
}
async addNote(e){await S(`POST /v1/contacts/{contact}/notes`,{...this.target(),body:{id:h(),text:e}}),await this.notes.load()
}
async deleteNote(e){let{path:t,query:n}=this.target()
;await S(`DELETE /v1/contacts/{contact}/notes/{note}`,{path:{...t,note:e},query:n}),await this.notes.load()
}
async merge(e,t,n){let r={...this.target(),path:{contact:e}}
;await S(`POST /v1/contacts/{contact}/merge`,{...r,body:{id:h(),from:t,values:n}}),await this.load()
}
async split(e){await S(`POST /v1/contacts/{contact}/split`,{...this.target(),body:{id:h(),member:e}}),await this.load()
}
target(){return{path:{contact:this.id},query:{through:this.through}}}
readHistory(e,t){let n={cursor:t,limit:tt}
,r={...n,through:this.through}
,i=async()=>{let{records:t,cursor:r}=await b(`GET /v1/records`,{query:{...n,contact_id:e}})
;return{cursor:r,entries:t.map(e=>({at:e.started,record:e}))}}
;return this.mayOpen?b(`GET /v1/contacts/{contact}/history`,{path:{contact:e},query:r}).catch(e=>{if(!(e instanceof N)||e.retryable||!this.through)throw e;return i()}):i()}
}
;function rt(e,t=``,n=null,r=!0){let i=re(()=>new nt(e,t),[e,t])
;return A(()=>(i.mayOpen=r,i.load(),()=>i.cancel()),[i,n,r]),i}
async function U(e,t){await S(`POST /v1/sessions/{session}/identify`,{path:{session:e},body:{id:h(),contact_id:t}})
}
var it=[`holds`,`export`,`erasure`]
;function W({of:e}){if(!oe.value||!f())return null;let{href:t,target:n}=D(`inbox`,`admin`)
;return r(i,{label:F(`privacy.menu`),icon:m,worded:!0,children:it.map(i=>r(g,{bare:!0,onClick:()=>open(`${t}?${new URLSearchParams({page:`privacy`,tab:i,...e})}`,n),children:F(`privacy.${i}`)},i))})}
var G=(e,t={})=>({...e.conversation_attributes,...t,...e.attributes})
;function K(e,t,n){let r=e===`mail`?`email`:e
,i=t.replace(`(0)`,``).replace(/\D/g,``).replace(/^0+/,``)
,a=t.trim().normalize(`NFKC`).toLowerCase()
;return n.some(e=>e.kind===r&&(r===`phone`?i.length>5&&e.value.endsWith(i):e.value===a))}
function at(e,t){return Object.entries(e).flatMap(([e,n])=>{let r=Object.hasOwn(t,e)?t[e]:void 0
;return r===void 0||r===n?[]:[{key:e,values:[n,r]}]})}
function ot(e,t){let n=new Map(t.map(({key:e,value:t})=>[e.trim(),t.trim()]).filter(([e,t])=>e&&t))
;return{set:Object.fromEntries([...n].filter(([t,n])=>e[t]!==n)),remove:Object.keys(e).filter(e=>!n.has(e))}}
var q=({record:e})=>e!==void 0&&e.ended===null
;function st(e,t=``){let n=e.filter(({record:e})=>e?.session!==t)
;return[...n.filter(q),...n.filter(e=>!q(e))]}
var ct=/^(system\.(knowledge|forwarded_to|asked_by|spam_suspected|continues|was_(spam|answered|late))|staff\.email_cc)$/
;function J({label:e,children:t}){return r(`div`,{children:[r(`dt`,{children:e}),r(`dd`,{children:t})]})}
function Y({name:e,value:t}){return e===`system.deferred`||ct.test(e)?null:r(`div`,{children:[r(`dt`,{children:L(e)}),r(`dd`,{class:e===`system.summary`?``:`cut`,dir:`auto`,title:t,children:/(^|\.)language$/.test(e)?u(t):r(P,{text:t})})]})}
function X({identifiers:e}){let t=e.filter(({kind:e})=>e===`email`).map(({value:e})=>e)
,n=e.filter(({kind:e,value:n})=>e!==`channel`||!t.includes(n))
;return r(T,{children:n.map(({kind:e,value:t,scope:n,verified:i})=>r(J,{label:L(e),children:r(`span`,{class:`row`,children:[r(`span`,{class:`cut grow`,dir:`auto`,title:n?`${t} (${n})`:t,children:t}),r(lt,{verified:i})]})},`${e} ${n} ${t}`))})}
function lt({verified:e}){let t=F(e?`verified`:`unverified`)
;return r(`span`,{class:`row`,role:`img`,"aria-label":t,title:t,children:e?r(m,{size:`small`,class:`proved`}):r(C,{size:`small`,class:`soft`})})}
var ut=4
;function dt({contact:e,session:t,selected:n,onOpen:i}){let a=y(!1)
,{busy:o,error:s,run:c}=O()
,{entries:l=[],cursor:u=null}=e.history.data.value??{}
,d=st(l,t)
;if(d.length===0&&!u)return null;let f=a.value?d:d.slice(0,ut)
;return r(`section`,{class:`contact-section contact-history`,children:[r(`h2`,{children:[F(`history.title`),r(`span`,{class:`small-text soft`,children:u?`${d.length}+`:d.length})]}),r(`ul`,{class:`past`,children:f.map(e=>r(`li`,{children:[e.record&&r(en,{entry:e,record:e.record,selected:n,onOpen:i}),e.item&&r(nn,{at:e.at,item:e.item})]},e.record?.session??e.item?.item_id))}),(f.length<d.length||u)&&r(g,{bare:!0,small:!0,disabled:o.value,onClick:()=>{f.length===d.length&&c(()=>e.loadOlder()),a.value=!0
},children:F(`showMore`)}),r(M,{text:s.value})]})}
function en({entry:e,record:t,selected:n,onOpen:i}){let{session:o,service:s,disposition:c,last_agent:u,channel:f,subject:p}=t
,m=[p?l(p):a(s),c&&_(c),u&&d(u)].filter(Boolean).join(`, `)
;return r(`button`,{type:`button`,"aria-current":n===o?`true`:void 0,title:m,onClick:()=>i(t),children:[r(z,{channel:f,size:`small`}),r(`span`,{class:`cut`,children:[q(e)&&r(`b`,{children:[F(`history.open`),` `]}),!p&&r(R,{channel:f,bare:!0}),` `,m]}),r(Z,{at:e.at})]})}
var tn=new Map([[`call`,x],[`email`,ae]])
;function nn({at:e,item:{kind:t,title:n,text:i,url:a}}){let o=y(!1)
,s=tn.get(t)??c
;return r(T,{children:[r(`button`,{type:`button`,"aria-expanded":o.value,onClick:()=>o.value=!o.value,children:[r(s,{size:`small`}),r(`span`,{class:`cut`,dir:`auto`,children:n}),r(Z,{at:e})]}),o.value&&r(`p`,{class:`contact-item`,dir:`auto`,children:r(P,{text:[`${L(t)}: ${n}`,i,a].filter(Boolean).join(`
`)})})]})}
var Z=({at:e})=>r(`time`,{dateTime:e,title:s(e),children:p(e)})
;function rn({session:e,revision:t}){let{data:i}=ne(()=>b(`GET /v1/sessions/{session}/links`,{path:{session:e}}),e,t)
;return i.value?.links.length?r(`div`,{class:`contact-links`,children:[i.value.links.map(({name:e,title:t,url:n})=>r(`a`,{class:`button low`,href:n,target:`_blank`,rel:`noopener noreferrer`,children:[r(o,{size:`small`}),r(`span`,{class:`cut`,children:t})]},e)),!i.value.verified&&r(`p`,{class:`row small-text`,children:[r(n,{size:`small`}),F(`links.unverified`)]})]}):null}
var an=2
;function on({contact:e,readOnly:t}){let n=y(!1)
,i=y(!1)
,{busy:a,error:o,run:s}=O()
,c=e.notes.data.value?.notes
;if(!c||t&&c.length===0)return null;let l=i.value?c:c.slice(0,an)
;return r(`section`,{class:`contact-section contact-notes`,children:[r(`h2`,{children:[F(`notes.title`),!t&&!n.value&&r(g,{bare:!0,small:!0,icon:w,"aria-label":F(`notes.addLong`),onClick:()=>n.value=!0,children:F(`notes.add`)})]}),n.value&&r(cn,{busy:a.value,onSave:async t=>{(!t||await s(()=>e.addNote(t)))&&(n.value=!1)
},onCancel:()=>n.value=!1}),r(M,{text:o.value}),l.map(n=>r(sn,{note:n,onDelete:n.deletable&&!t?()=>void s(()=>e.deleteNote(n.note_id)):null},n.note_id)),l.length<c.length&&r(g,{bare:!0,small:!0,onClick:()=>i.value=!0,children:F(`showMore`)})]})}
function sn({note:{text:e,author:t,at:n},onDelete:i}){let a=y(!1)
,o=t.startsWith(`agent:`)?d(t.slice(6)):t.replace(/^key:/,``)
;return r(`div`,{class:`saved-note`,children:[r(le,{text:e,markdown:!0}),r(`div`,{class:`row`,children:[r(`span`,{class:`small-text soft grow`,children:[o,`, `,p(n)]}),i&&r(g,{small:!0,...a.value?{}:{bare:!0,icon:ce,iconLabel:F(`notes.delete`)},onClick:a.value?i:()=>a.value=!0,onBlur:()=>a.value=!1,children:a.value&&F(`notes.confirm`)})]})]})}
function cn({busy:e,onSave:n,onCancel:i}){let a=te(null)
;return ie(()=>a.current?.focus(),[]),r(`form`,{class:`new-note`,onSubmit:e=>{e.preventDefault(),n(a.current?.value.trim()??``)
},children:[r(`textarea`,{ref:a,class:`field`,rows:2,dir:`auto`,"aria-label":F(`notes.text`)}),r(`div`,{class:`row`,children:[r(g,{type:`submit`,small:!0,disabled:e,children:F(`save`)}),r(g,{bare:!0,small:!0,onClick:i,children:t(`form.cancel`)})]})]})}
function Q({title:e,contacts:t,action:n,onSelect:i,disabled:a}){return t.length===0?null:r(`section`,{class:`contact-section`,children:[r(`h2`,{children:e}),r(`ul`,{class:`contact-list`,"aria-label":e,children:t.map(e=>r(`li`,{class:`row`,children:[r(`div`,{class:`grow`,children:[r(`p`,{class:`cut`,dir:`auto`,children:I(e)}),r(`p`,{class:`cut small-text soft`,children:de(e)})]}),i&&r(g,{small:!0,disabled:a,"aria-label":`${n}: ${I(e)}`,onClick:()=>i(e),children:n})]},e.contact_id))})]})}
function ln({contact:t,conversation:n,status:a,actions:o,rareActions:s,readOnly:c=!1,selected:l,onOpen:u,children:d}){let f=y(null)
,{busy:p,error:m,run:h}=O()
,{value:_}=t.profile.data
,{value:v}=t.profile.problem
,b=_?.identifiers??[]
,x=_?G(_,n?.attributes):n?.attributes??{}
,S=_?.attributes.name??n?.name??(_?I(_):``)
,C=Object.entries(x).filter(([e,t])=>(e!==`name`||t!==S)&&!K(e,t,b))
,w=!_&&v?.code===`not_allowed`&&v.details.field===`through`
,D=_!==null&&!c
,k=e=>()=>f.value=e
;return r(T,{children:[r(`section`,{class:`contact-section contact-profile`,"data-contact":_?.contact_id,children:[r(`div`,{class:`row who`,children:[r(se,{name:S,class:`big`}),r(`div`,{class:`grow`,children:[r(`h2`,{dir:`auto`,children:S}),a]}),D&&r(i,{label:F(`menu`),icon:ee,children:[r(g,{bare:!0,onClick:k(`edit`),children:F(`edit.title`)}),r(g,{bare:!0,onClick:k(`find`),children:F(`merge.find`)}),n&&r(g,{bare:!0,onClick:k(`link`),children:F(`link.title`)})]})]}),r(`div`,{class:`contact-actions`,children:o}),r(`dl`,{class:`facts`,children:[r(X,{identifiers:b}),C.map(([e,t])=>r(Y,{name:e,value:t},e)),d]}),r(ue,{label:F(`tags.title`),addLabel:F(`tags.add`),tags:_?.tags??[],available:e(n?.unit),onChange:D?e=>void h(()=>t.changeTags(e)):void 0}),n&&r(rn,{session:n.session,revision:n.revision}),r(`div`,{class:`contact-actions`,children:[s,_&&r(W,{of:{contact:_.contact_id}})]}),w&&!c&&r(`p`,{class:`small-text soft`,children:F(`notRouted`)}),r(M,{text:m.value||(v&&!c&&!w?E(v):``)})]}),r(Q,{title:F(`duplicates.title`),contacts:_?.duplicates??[],action:F(`merge.go`),onSelect:D?e=>f.value={merge:e}:null}),r(Q,{title:F(`members.title`),contacts:_?.members??[],action:F(`members.split`),disabled:p.value,onSelect:D?e=>void h(()=>t.split(e.contact_id)):null}),r(dt,{contact:t,session:n?.session,selected:l,onOpen:u}),r(on,{contact:t,readOnly:c}),r(un,{contact:t,conversation:n,open:f.value,onChange:e=>f.value=e})]})}
function un({contact:e,conversation:t,open:n,onChange:i}){let{value:a}=e.profile.data
,o=()=>i(null)
;if(!n||!a)return null;if(n===`edit`)return r(V,{contact:e,profile:a,onClose:o});if(typeof n==`object`)return r(et,{contact:e,profile:a,other:n.merge,onClose:o});let s=async({contact_id:e})=>{t&&await U(t.session,e),t?.onLinked?.(e),o()
}
,c=n===`link`
;return r(H,{title:F(c?`link.title`:`merge.find`),hint:c?F(`link.hint`):``,action:F(c?`link.go`:`merge.next`),except:a.contact_id,onSelect:c?s:async e=>i({merge:e}),onClose:o})}
var dn=250
,$={contacts:[],error:``,isDone:!1}
;function er(e,t=null){let n=e.trim()
,r=y({q:``,...$})
;return A(()=>{if(n.length<2)return;let e=!0
,t=setTimeout(async()=>{let t=await b(`GET /v1/contacts`,{query:{q:n}}).then(({contacts:e})=>({contacts:e,error:``}),e=>({contacts:[],error:E(e)}))
;e&&(r.value={q:n,...t,isDone:!0})
},dn)
;return()=>{e=!1,clearTimeout(t)
}},[n,t]),r.value.q===n?r.value:$}
export{X as a,K as c,rt as d,B as f,J as i,W as l,ln as n,ot as o,Y as r,at as s,er as t,U as u};