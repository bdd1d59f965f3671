const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./dialogs-ContactDialog.js`,`./shared.js`,`./shared.css`,`./labels.js`,`./dialogs-EditDialog.js`,`./dialogs-FindDialog.js`,`./dialogs-MergeDialog.js`]))=>i.map(i=>d[i])
;import{Cn as e,Ct as t,Ft as n,Gt as r,Ir as i,J as a,Ln as o,Lr as s,Mr as c,Mt as l,Nn as u,Nr as d,O as f,Ot as ee,Sr as p,X as m,Y as h,Z as g,Zn as _,_n as v,an as y,cr as b,ct as te,dn as ne,gr as x,kn as S,kr as C,kt as w,ln as T,lr as E,lt as D,nr as O,nt as k,on as re,q as A,qn as j,rn as ie,un as M,ur as N,xn as ae,z as oe,zt as se}from"./shared.js";import{D as P,O as ce,t as le}from"./talk.js";import{i as F,n as I,r as L,t as ue}from"./labels.js";import{H as de,V as R}from"./channels.js";var z=A(async()=>(await x(async()=>{let{ContactDialog:e}=await import(`./dialogs-ContactDialog.js`)
;return{ContactDialog:e}},__vite__mapDeps([0,1,2,3]),import.meta.url)).ContactDialog)
,B=A(async()=>(await x(async()=>{let{EditDialog:e}=await import(`./dialogs-EditDialog.js`)
;return{EditDialog:e}},__vite__mapDeps([4,1,2,3]),import.meta.url)).EditDialog)
,V=A(async()=>(await x(async()=>{let{FindDialog:e}=await import(`./dialogs-FindDialog.js`)
;return{FindDialog:e}},__vite__mapDeps([5,1,2,3]),import.meta.url)).FindDialog)
,H=A(async()=>(await x(async()=>{let{MergeDialog:e}=await import(`./dialogs-MergeDialog.js`)
;return{MergeDialog:e}},__vite__mapDeps([6,1,2,3]),import.meta.url)).MergeDialog)
,et=25
,tt=class{constructor(e,t=``){this.requestedId=e,this.through=t;
let n={path:{contact:e},query:{through:t}}
;this.profile=new a(()=>S(`GET /v1/contacts/{contact}`,n)),this.history=new a(()=>this.readHistory(e,``)),this.notes=new a(()=>S(`GET /v1/contacts/{contact}/notes`,n))
}
get id(){return this.profile.data.peek()?.contact_id??this.requestedId}
async load(){await Promise.all([this.profile.load(),this.history.load(),this.notes.load()])
}
cancel(){for(let e
 of[this.profile,this.history,this.notes])e.cancel()
}
async loadOlder(){let e=this.history.data.peek()
;if(!e?.cursor)return;let t=await this.readHistory(this.id,e.cursor)
;this.history.data.peek()===e&&(this.history.data.value={...t,entries:[...e.entries,...t.entries]})
}
async edit(e){let t={"If-Match":`"${this.profile.data.peek()?.version??0}"`}
;try{await o(`PATCH /v1/contacts/{contact}`,{...this.target(),header:t,body:{id:_(),...e}})
}finally{await this.profile.load()
}}
async changeTags({add:e=[],remove:t=[]}){let n=()=>this.edit({add_tags:e,remove_tags:t})
;await n().catch(e=>e instanceof j&&e.status===412?n():Promise.reject(e))
}
async addNote(e){await o(`POST /v1/contacts/{contact}/notes`,{...this.target(),body:{id:_(),text:e}}),await this.notes.load()
}
async deleteNote(e){let{path:t,query:n}=this.target()
;await o(`DELETE /v1/contacts/{contact}/notes/{note}`,{path:{...t,note:e},query:n}),await this.notes.load()
}
async merge(e,t,n){let r={...this.target(),path:{contact:e}}
;await o(`POST /v1/contacts/{contact}/merge`,{...r,body:{id:_(),from:t,values:n}}),await this.load()
}
async split(e){await o(`POST /v1/contacts/{contact}/split`,{...this.target(),body:{id:_(),member:e}}),await this.load()
}
target(){return{path:{contact:this.id},query:{through:this.through}}}
readHistory(e,t){let n={cursor:t,limit:et}
,r={...n,through:this.through}
;return S(`GET /v1/contacts/{contact}/history`,{path:{contact:e},query:r}).catch(async t=>{if(!(t instanceof j)||t.retryable||!this.through)throw t;let{records:r,cursor:i}=await S(`GET /v1/records`,{query:{...n,contact_id:e}})
;return{cursor:i,entries:r.map(e=>({at:e.started,record:e}))}})}
}
;function nt(e,t=``,n=null){let r=C(()=>new tt(e,t),[e,t])
;return i(()=>(r.load(),()=>r.cancel()),[r,n]),r}
async function U(e,t){await o(`POST /v1/sessions/{session}/identify`,{path:{session:e},body:{id:_(),contact_id:t}})
}
var rt=[`holds`,`export`,`erasure`]
;function W({of:e}){if(!u.value||!v())return null;let{href:t,target:n}=oe(`inbox`,`admin`)
;return T(f,{label:F(`privacy.menu`),icon:y,worded:!0,children:rt.map(r=>T(D,{bare:!0,onClick:()=>open(`${t}?${new URLSearchParams({page:`privacy`,tab:r,...e})}`,n),children:F(`privacy.${r}`)},r))})}
var it=(e,t={})=>({...e.conversation_attributes,...t,...e.attributes})
;function G(e,t,n){let r=e===`mail`?`email`:e
,i=t.replace(`(0)`,``).replace(/\D/g,``).replace(/^0+/,``)
,a=t.trim().normalize(`NFKC`).toLowerCase()
;return n.some(e=>e.kind===r&&(r===`phone`?i.length>5&&e.value.endsWith(i):e.value===a))}
function at(e,t){return Object.entries(e).flatMap(([e,n])=>{let r=Object.hasOwn(t,e)?t[e]:void 0
;return r===void 0||r===n?[]:[{key:e,values:[n,r]}]})}
function ot(e,t){let n=new Map(t.map(({key:e,value:t})=>[e.trim(),t.trim()]).filter(([e,t])=>e&&t))
;return{set:Object.fromEntries([...n].filter(([t,n])=>e[t]!==n)),remove:Object.keys(e).filter(e=>!n.has(e))}}
var K=({record:e})=>e!==void 0&&e.ended===null
;function st(e,t=``){let n=e.filter(({record:e})=>e?.session!==t)
;return[...n.filter(K),...n.filter(e=>!K(e))]}
var ct=/^(system\.(knowledge|forwarded_to|continues)|staff\.email_cc)$/
;function q({label:e,children:t}){return T(`div`,{children:[T(`dt`,{children:e}),T(`dd`,{children:t})]})}
function J({name:e,value:t}){return e===`system.deferred`||ct.test(e)?null:T(`div`,{children:[T(`dt`,{children:L(e)}),T(`dd`,{class:e===`system.summary`?``:`cut`,dir:`auto`,title:t,children:/(^|\.)language$/.test(e)?E(t):T(P,{text:t})})]})}
function Y({identifiers:e}){let t=e.filter(({kind:e})=>e===`email`).map(({value:e})=>e)
,n=e.filter(({kind:e,value:n})=>e!==`channel`||!t.includes(n))
;return T(s,{children:n.map(({kind:e,value:t,scope:n,verified:r})=>T(q,{label:L(e),children:T(`span`,{class:`row`,children:[T(`span`,{class:`cut grow`,dir:`auto`,title:n?`${t} (${n})`:t,children:t}),T(lt,{verified:r})]})},`${e} ${n} ${t}`))})}
function lt({verified:e}){let t=F(e?`verified`:`unverified`)
;return T(`span`,{class:`row`,role:`img`,"aria-label":t,title:t,children:e?T(y,{size:`small`,class:`proved`}):T(ie,{size:`small`,class:`soft`})})}
var ut=4
;function dt({contact:e,session:t,selected:n,onOpen:r}){let i=p(!1)
,{busy:a,error:o,run:s}=m()
,{entries:c=[],cursor:l=null}=e.history.data.value??{}
,u=st(c,t)
;if(u.length===0&&!l)return null;let d=i.value?u:u.slice(0,ut)
;return T(`section`,{class:`contact-section contact-history`,children:[T(`h2`,{children:[F(`history.title`),T(`span`,{class:`small-text soft`,children:l?`${u.length}+`:u.length})]}),T(`ul`,{class:`past`,children:d.map(e=>T(`li`,{children:[e.record&&T(en,{entry:e,record:e.record,selected:n,onOpen:r}),e.item&&T(nn,{at:e.at,item:e.item})]},e.record?.session??e.item?.item_id))}),(d.length<u.length||l)&&T(D,{bare:!0,small:!0,disabled:a.value,onClick:()=>{d.length===u.length&&s(()=>e.loadOlder()),i.value=!0
},children:F(`showMore`)}),T(k,{text:o.value})]})}
function en({entry:t,record:n,selected:r,onOpen:i}){let{session:a,service:o,disposition:s,last_agent:c,channel:l}=n
,u=[e(o),s&&ae(s),c&&M(c)].filter(Boolean).join(`, `)
;return T(`button`,{type:`button`,"aria-current":r===a?`true`:void 0,title:u,onClick:()=>i(n),children:[T(de,{channel:l,size:`small`}),T(`span`,{class:`cut`,children:[K(t)&&T(`b`,{children:[F(`history.open`),` `]}),T(R,{channel:l,bare:!0}),` `,u]}),T(X,{at:t.at})]})}
var tn=new Map([[`call`,n],[`email`,se]])
;function nn({at:e,item:{kind:t,title:n,text:r,url:i}}){let a=p(!1)
,o=tn.get(t)??l
;return T(s,{children:[T(`button`,{type:`button`,"aria-expanded":a.value,onClick:()=>a.value=!a.value,children:[T(o,{size:`small`}),T(`span`,{class:`cut`,dir:`auto`,children:n}),T(X,{at:e})]}),a.value&&T(`p`,{class:`contact-item`,dir:`auto`,children:T(P,{text:[`${L(t)}: ${n}`,r,i].filter(Boolean).join(`
`)})})]})}
var X=({at:e})=>T(`time`,{dateTime:e,title:b(e),children:N(e)})
;function rn({session:e,revision:t}){let{data:n}=g(()=>S(`GET /v1/sessions/{session}/links`,{path:{session:e}}),e,t)
;return n.value?.links.length?T(`div`,{class:`contact-links`,children:[n.value.links.map(({name:e,title:t,url:n})=>T(`a`,{class:`button low`,href:n,target:`_blank`,rel:`noopener noreferrer`,children:[T(w,{size:`small`}),T(`span`,{class:`cut`,children:t})]},e)),!n.value.verified&&T(`p`,{class:`row small-text`,children:[T(re,{size:`small`}),F(`links.unverified`)]})]}):null}
var an=2
;function on({contact:e,readOnly:t}){let n=p(!1)
,i=p(!1)
,{busy:a,error:o,run:s}=m()
,c=e.notes.data.value?.notes
;if(!c||t&&c.length===0)return null;let l=i.value?c:c.slice(0,an)
;return T(`section`,{class:`contact-section contact-notes`,children:[T(`h2`,{children:[F(`notes.title`),!t&&!n.value&&T(D,{bare:!0,small:!0,icon:r,"aria-label":F(`notes.addLong`),onClick:()=>n.value=!0,children:F(`notes.add`)})]}),n.value&&T(cn,{busy:a.value,onSave:async t=>{(!t||await s(()=>e.addNote(t)))&&(n.value=!1)
},onCancel:()=>n.value=!1}),T(k,{text:o.value}),l.map(n=>T(sn,{note:n,onDelete:n.deletable&&!t?()=>void s(()=>e.deleteNote(n.note_id)):null},n.note_id)),l.length<c.length&&T(D,{bare:!0,small:!0,onClick:()=>i.value=!0,children:F(`showMore`)})]})}
function sn({note:{text:e,author:n,at:r},onDelete:i}){let a=p(!1)
,o=n.startsWith(`agent:`)?M(n.slice(6)):n.replace(/^key:/,``)
;return T(`div`,{class:`saved-note`,children:[T(ce,{text:e,markdown:!0}),T(`div`,{class:`row`,children:[T(`span`,{class:`small-text soft grow`,children:[o,`, `,N(r)]}),i&&T(D,{small:!0,...a.value?{}:{bare:!0,icon:t,iconLabel:F(`notes.delete`)},onClick:a.value?i:()=>a.value=!0,onBlur:()=>a.value=!1,children:a.value&&F(`notes.confirm`)})]})]})}
function cn({busy:e,onSave:t,onCancel:n}){let r=c(null)
;return d(()=>r.current?.focus(),[]),T(`form`,{class:`new-note`,onSubmit:e=>{e.preventDefault(),t(r.current?.value.trim()??``)
},children:[T(`textarea`,{ref:r,class:`field`,rows:2,dir:`auto`,"aria-label":F(`notes.text`)}),T(`div`,{class:`row`,children:[T(D,{type:`submit`,small:!0,disabled:e,children:F(`save`)}),T(D,{bare:!0,small:!0,onClick:n,children:O(`form.cancel`)})]})]})}
function Z({title:e,contacts:t,action:n,onSelect:r,disabled:i}){return t.length===0?null:T(`section`,{class:`contact-section`,children:[T(`h2`,{children:e}),T(`ul`,{class:`contact-list`,"aria-label":e,children:t.map(e=>T(`li`,{class:`row`,children:[T(`div`,{class:`grow`,children:[T(`p`,{class:`cut`,dir:`auto`,children:I(e)}),T(`p`,{class:`cut small-text soft`,children:ue(e)})]}),r&&T(D,{small:!0,disabled:i,"aria-label":`${n}: ${I(e)}`,onClick:()=>r(e),children:n})]},e.contact_id))})]})}
function Q({contact:e,conversation:t,status:n,actions:r,rareActions:i,readOnly:a=!1,selected:o,onOpen:c,children:l}){let u=p(null)
,{busy:d,error:g,run:_}=m()
,{value:v}=e.profile.data
,{value:y}=e.profile.problem
,b=v?.identifiers??[]
,x=v?it(v,t?.attributes):t?.attributes??{}
,S=v?.attributes.name??t?.name??(v?I(v):``)
,C=Object.entries(x).filter(([e,t])=>(e!==`name`||t!==S)&&!G(e,t,b))
,w=!v&&y?.code===`not_allowed`&&y.details.field===`through`
,E=v!==null&&!a
,O=e=>()=>u.value=e
;return T(s,{children:[T(`section`,{class:`contact-section contact-profile`,"data-contact":v?.contact_id,children:[T(`div`,{class:`row who`,children:[T(te,{name:S,class:`big`}),T(`div`,{class:`grow`,children:[T(`h2`,{dir:`auto`,children:S}),n]}),E&&T(f,{label:F(`menu`),icon:ee,children:[T(D,{bare:!0,onClick:O(`edit`),children:F(`edit.title`)}),T(D,{bare:!0,onClick:O(`find`),children:F(`merge.find`)}),t&&T(D,{bare:!0,onClick:O(`link`),children:F(`link.title`)})]})]}),T(`div`,{class:`contact-actions`,children:r}),T(`dl`,{class:`facts`,children:[T(Y,{identifiers:b}),C.map(([e,t])=>T(J,{name:e,value:t},e)),l]}),T(le,{label:F(`tags.title`),addLabel:F(`tags.add`),tags:v?.tags??[],available:ne(t?.unit),onChange:E?t=>void _(()=>e.changeTags(t)):void 0}),t&&T(rn,{session:t.session,revision:t.revision}),T(`div`,{class:`contact-actions`,children:[i,v&&T(W,{of:{contact:v.contact_id}})]}),w&&!a&&T(`p`,{class:`small-text soft`,children:F(`notRouted`)}),T(k,{text:g.value||(y&&!a&&!w?h(y):``)})]}),T(Z,{title:F(`duplicates.title`),contacts:v?.duplicates??[],action:F(`merge.go`),onSelect:E?e=>u.value={merge:e}:null}),T(Z,{title:F(`members.title`),contacts:v?.members??[],action:F(`members.split`),disabled:d.value,onSelect:E?t=>void _(()=>e.split(t.contact_id)):null}),T(dt,{contact:e,session:t?.session,selected:o,onOpen:c}),T(on,{contact:e,readOnly:a}),T(ln,{contact:e,conversation:t,open:u.value,onChange:e=>u.value=e})]})}
function ln({contact:e,conversation:t,open:n,onChange:r}){let{value:i}=e.profile.data
,a=()=>r(null)
;if(!n||!i)return null;if(n===`edit`)return T(B,{contact:e,profile:i,onClose:a});if(typeof n==`object`)return T(H,{contact:e,profile:i,other:n.merge,onClose:a});let o=async({contact_id:e})=>{t&&await U(t.session,e),t?.onLinked?.(e),a()
}
,s=n===`link`
;return T(V,{title:F(s?`link.title`:`merge.find`),hint:s?F(`link.hint`):``,action:F(s?`link.go`:`merge.next`),except:i.contact_id,onSelect:s?o:async e=>r({merge:e}),onClose:a})}
var un=250
,$={contacts:[],error:``,isDone:!1}
;function dn(e,t=null){let n=e.trim()
,r=p({q:``,...$})
;return i(()=>{if(n.length<2)return;let e=!0
,t=setTimeout(async()=>{let t=await S(`GET /v1/contacts`,{query:{q:n}}).then(({contacts:e})=>({contacts:e,error:``}),e=>({contacts:[],error:h(e)}))
;e&&(r.value={q:n,...t,isDone:!0})
},un)
;return()=>{e=!1,clearTimeout(t)
}},[n,t]),r.value.q===n?r.value:$}
export{Y as a,G as c,nt as d,z as f,q as i,W as l,Q as n,ot as o,J as r,at as s,dn as t,U as u};