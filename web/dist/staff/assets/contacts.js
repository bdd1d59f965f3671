const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./dialogs-ContactDialog.js`,`./shared.js`,`./shared.css`,`./labels.js`,`./dialogs-EditDialog.js`,`./dialogs-FindDialog.js`,`./dialogs-MergeDialog.js`]))=>i.map(i=>d[i])
;import{Bn as e,Dr as t,En as n,Fn as r,Fr as i,Gt as a,Hn as o,I as s,Jn as c,Jr as l,Jt as u,On as d,Or as f,Qn as p,Qr as m,Sn as h,Tn as g,Tt as _,Vr as v,Wt as ee,Zr as y,Zt as b,dt as x,fr as S,ft as C,gr as w,kr as T,lt as E,ni as D,nr as O,pt as k,sn as te,ti as A,tn as ne,tt as re,ut as j,vt as M,wt as ie,xn as N,xr as ae,yn as oe,zt as se}from"./shared.js";import{T as ce,t as le,w as P}from"./talk.js";import{i as F,n as I,r as L,t as ue}from"./labels.js";import{H as de,V as R}from"./channels.js";var z=E(async()=>(await i(async()=>{let{ContactDialog:e}=await import(`./dialogs-ContactDialog.js`)
;return{ContactDialog:e}},__vite__mapDeps([0,1,2,3]),import.meta.url)).ContactDialog)
,B=E(async()=>(await i(async()=>{let{EditDialog:e}=await import(`./dialogs-EditDialog.js`)
;return{EditDialog:e}},__vite__mapDeps([4,1,2,3]),import.meta.url)).EditDialog)
,V=E(async()=>(await i(async()=>{let{FindDialog:e}=await import(`./dialogs-FindDialog.js`)
;return{FindDialog:e}},__vite__mapDeps([5,1,2,3]),import.meta.url)).FindDialog)
,H=E(async()=>(await i(async()=>{let{MergeDialog:e}=await import(`./dialogs-MergeDialog.js`)
;return{MergeDialog:e}},__vite__mapDeps([6,1,2,3]),import.meta.url)).MergeDialog)
,et=25
,tt=class{constructor(e,t=``){this.requestedId=e,this.through=t;
let n={path:{contact:e},query:{through:t}}
;this.profile=new j(()=>c(`GET /v1/contacts/{contact}`,n)),this.history=new j(()=>this.readHistory(e,``)),this.notes=new j(()=>c(`GET /v1/contacts/{contact}/notes`,n))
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
;try{await O(`PATCH /v1/contacts/{contact}`,{...this.target(),header:t,body:{id:w(),...e}})
}finally{await this.profile.load()
}}
async changeTags({add:e=[],remove:t=[]}){let n=()=>this.edit({add_tags:e,remove_tags:t})
;await n().catch(e=>e instanceof S&&e.status===412?n():Promise.reject(e))
}
async addNote(e){await O(`POST /v1/contacts/{contact}/notes`,{...this.target(),body:{id:w(),text:e}}),await this.notes.load()
}
async deleteNote(e){let{path:t,query:n}=this.target()
;await O(`DELETE /v1/contacts/{contact}/notes/{note}`,{path:{...t,note:e},query:n}),await this.notes.load()
}
async merge(e,t,n){let r={...this.target(),path:{contact:e}}
;await O(`POST /v1/contacts/{contact}/merge`,{...r,body:{id:w(),from:t,values:n}}),await this.load()
}
async split(e){await O(`POST /v1/contacts/{contact}/split`,{...this.target(),body:{id:w(),member:e}}),await this.load()
}
target(){return{path:{contact:this.id},query:{through:this.through}}}
readHistory(e,t){let n={cursor:t,limit:et}
,r={...n,through:this.through}
;return c(`GET /v1/contacts/{contact}/history`,{path:{contact:e},query:r}).catch(async t=>{if(!(t instanceof S)||t.retryable||!this.through)throw t;let{records:r,cursor:i}=await c(`GET /v1/records`,{query:{...n,contact_id:e}})
;return{cursor:i,entries:r.map(e=>({at:e.started,record:e}))}})}
}
;function nt(e,t=``,n=null){let r=l(()=>new tt(e,t),[e,t])
;return A(()=>(r.load(),()=>r.cancel()),[r,n]),r}
async function U(e,t){await O(`POST /v1/sessions/{session}/identify`,{path:{session:e},body:{id:w(),contact_id:t}})
}
var rt=[`holds`,`export`,`erasure`]
;function W({of:e}){if(!p.value||!r())return null;let{href:t,target:n}=re(`inbox`,`admin`)
;return g(s,{label:F(`privacy.menu`),icon:N,worded:!0,children:rt.map(r=>g(_,{bare:!0,onClick:()=>open(`${t}?${new URLSearchParams({page:`privacy`,tab:r,...e})}`,n),children:F(`privacy.${r}`)},r))})}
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
;function q({label:e,children:t}){return g(`div`,{children:[g(`dt`,{children:e}),g(`dd`,{children:t})]})}
function J({name:e,value:t}){return e===`system.deferred`||ct.test(e)?null:g(`div`,{children:[g(`dt`,{children:L(e)}),g(`dd`,{class:e===`system.summary`?``:`cut`,dir:`auto`,title:t,children:/(^|\.)language$/.test(e)?f(t):g(P,{text:t})})]})}
function Y({identifiers:e}){let t=e.filter(({kind:e})=>e===`email`).map(({value:e})=>e)
,n=e.filter(({kind:e,value:n})=>e!==`channel`||!t.includes(n))
;return g(D,{children:n.map(({kind:e,value:t,scope:n,verified:r})=>g(q,{label:L(e),children:g(`span`,{class:`row`,children:[g(`span`,{class:`cut grow`,dir:`auto`,title:n?`${t} (${n})`:t,children:t}),g(lt,{verified:r})]})},`${e} ${n} ${t}`))})}
function lt({verified:e}){let t=F(e?`verified`:`unverified`)
;return g(`span`,{class:`row`,role:`img`,"aria-label":t,title:t,children:e?g(N,{size:`small`,class:`proved`}):g(oe,{size:`small`,class:`soft`})})}
var ut=4
;function dt({contact:e,session:t,selected:n,onOpen:r}){let i=v(!1)
,{busy:a,error:o,run:s}=C()
,{entries:c=[],cursor:l=null}=e.history.data.value??{}
,u=st(c,t)
;if(u.length===0&&!l)return null;let d=i.value?u:u.slice(0,ut)
;return g(`section`,{class:`contact-section contact-history`,children:[g(`h2`,{children:[F(`history.title`),g(`span`,{class:`small-text soft`,children:l?`${u.length}+`:u.length})]}),g(`ul`,{class:`past`,children:d.map(e=>g(`li`,{children:[e.record&&g(en,{entry:e,record:e.record,selected:n,onOpen:r}),e.item&&g(nn,{at:e.at,item:e.item})]},e.record?.session??e.item?.item_id))}),(d.length<u.length||l)&&g(_,{bare:!0,small:!0,disabled:a.value,onClick:()=>{d.length===u.length&&s(()=>e.loadOlder()),i.value=!0
},children:F(`showMore`)}),g(M,{text:o.value})]})}
function en({entry:t,record:r,selected:i,onOpen:a}){let{session:s,service:c,disposition:l,last_agent:u,channel:d}=r
,f=[o(c),l&&e(l),u&&n(u)].filter(Boolean).join(`, `)
;return g(`button`,{type:`button`,"aria-current":i===s?`true`:void 0,title:f,onClick:()=>a(r),children:[g(de,{channel:d,size:`small`}),g(`span`,{class:`cut`,children:[K(t)&&g(`b`,{children:[F(`history.open`),` `]}),g(R,{channel:d,bare:!0}),` `,f]}),g(X,{at:t.at})]})}
var tn=new Map([[`call`,b],[`email`,ne]])
;function nn({at:e,item:{kind:t,title:n,text:r,url:i}}){let a=v(!1)
,o=tn.get(t)??u
;return g(D,{children:[g(`button`,{type:`button`,"aria-expanded":a.value,onClick:()=>a.value=!a.value,children:[g(o,{size:`small`}),g(`span`,{class:`cut`,dir:`auto`,children:n}),g(X,{at:e})]}),a.value&&g(`p`,{class:`contact-item`,dir:`auto`,children:g(P,{text:[`${L(t)}: ${n}`,r,i].filter(Boolean).join(`
`)})})]})}
var X=({at:e})=>g(`time`,{dateTime:e,title:t(e),children:T(e)})
;function rn({session:e,revision:t}){let{data:n}=k(()=>c(`GET /v1/sessions/{session}/links`,{path:{session:e}}),e,t)
;return n.value?.links.length?g(`div`,{class:`contact-links`,children:[n.value.links.map(({name:e,title:t,url:n})=>g(`a`,{class:`button low`,href:n,target:`_blank`,rel:`noopener noreferrer`,children:[g(a,{size:`small`}),g(`span`,{class:`cut`,children:t})]},e)),!n.value.verified&&g(`p`,{class:`row small-text`,children:[g(h,{size:`small`}),F(`links.unverified`)]})]}):null}
var an=2
;function on({contact:e,readOnly:t}){let n=v(!1)
,r=v(!1)
,{busy:i,error:a,run:o}=C()
,s=e.notes.data.value?.notes
;if(!s||t&&s.length===0)return null;let c=r.value?s:s.slice(0,an)
;return g(`section`,{class:`contact-section contact-notes`,children:[g(`h2`,{children:[F(`notes.title`),!t&&!n.value&&g(_,{bare:!0,small:!0,icon:te,"aria-label":F(`notes.addLong`),onClick:()=>n.value=!0,children:F(`notes.add`)})]}),n.value&&g(cn,{busy:i.value,onSave:async t=>{(!t||await o(()=>e.addNote(t)))&&(n.value=!1)
},onCancel:()=>n.value=!1}),g(M,{text:a.value}),c.map(n=>g(sn,{note:n,onDelete:n.deletable&&!t?()=>void o(()=>e.deleteNote(n.note_id)):null},n.note_id)),c.length<s.length&&g(_,{bare:!0,small:!0,onClick:()=>r.value=!0,children:F(`showMore`)})]})}
function sn({note:{text:e,author:t,at:r},onDelete:i}){let a=v(!1)
,o=t.startsWith(`agent:`)?n(t.slice(6)):t.replace(/^key:/,``)
;return g(`div`,{class:`saved-note`,children:[g(ce,{text:e,markdown:!0}),g(`div`,{class:`row`,children:[g(`span`,{class:`small-text soft grow`,children:[o,`, `,T(r)]}),i&&g(_,{small:!0,...a.value?{}:{bare:!0,icon:se,iconLabel:F(`notes.delete`)},onClick:a.value?i:()=>a.value=!0,onBlur:()=>a.value=!1,children:a.value&&F(`notes.confirm`)})]})]})}
function cn({busy:e,onSave:t,onCancel:n}){let r=y(null)
;return m(()=>r.current?.focus(),[]),g(`form`,{class:`new-note`,onSubmit:e=>{e.preventDefault(),t(r.current?.value.trim()??``)
},children:[g(`textarea`,{ref:r,class:`field`,rows:2,dir:`auto`,"aria-label":F(`notes.text`)}),g(`div`,{class:`row`,children:[g(_,{type:`submit`,small:!0,disabled:e,children:F(`save`)}),g(_,{bare:!0,small:!0,onClick:n,children:ae(`form.cancel`)})]})]})}
function Z({title:e,contacts:t,action:n,onSelect:r,disabled:i}){return t.length===0?null:g(`section`,{class:`contact-section`,children:[g(`h2`,{children:e}),g(`ul`,{class:`contact-list`,"aria-label":e,children:t.map(e=>g(`li`,{class:`row`,children:[g(`div`,{class:`grow`,children:[g(`p`,{class:`cut`,dir:`auto`,children:I(e)}),g(`p`,{class:`cut small-text soft`,children:ue(e)})]}),r&&g(_,{small:!0,disabled:i,"aria-label":`${n}: ${I(e)}`,onClick:()=>r(e),children:n})]},e.contact_id))})]})}
function Q({contact:e,conversation:t,status:n,actions:r,rareActions:i,readOnly:a=!1,selected:o,onOpen:c,children:l}){let u=v(null)
,{busy:f,error:p,run:m}=C()
,{value:h}=e.profile.data
,{value:y}=e.profile.problem
,b=h?.identifiers??[]
,S=h?it(h,t?.attributes):t?.attributes??{}
,w=h?.attributes.name??t?.name??(h?I(h):``)
,T=Object.entries(S).filter(([e,t])=>(e!==`name`||t!==w)&&!G(e,t,b))
,E=!h&&y?.code===`not_allowed`&&y.details.field===`through`
,O=h!==null&&!a
,k=e=>()=>u.value=e
;return g(D,{children:[g(`section`,{class:`contact-section contact-profile`,"data-contact":h?.contact_id,children:[g(`div`,{class:`row who`,children:[g(ie,{name:w,class:`big`}),g(`div`,{class:`grow`,children:[g(`h2`,{dir:`auto`,children:w}),n]}),O&&g(s,{label:F(`menu`),icon:ee,children:[g(_,{bare:!0,onClick:k(`edit`),children:F(`edit.title`)}),g(_,{bare:!0,onClick:k(`find`),children:F(`merge.find`)}),t&&g(_,{bare:!0,onClick:k(`link`),children:F(`link.title`)})]})]}),g(`div`,{class:`contact-actions`,children:r}),g(`dl`,{class:`facts`,children:[g(Y,{identifiers:b}),T.map(([e,t])=>g(J,{name:e,value:t},e)),l]}),g(le,{label:F(`tags.title`),addLabel:F(`tags.add`),tags:h?.tags??[],available:d(t?.unit),onChange:O?t=>void m(()=>e.changeTags(t)):void 0}),t&&g(rn,{session:t.session,revision:t.revision}),g(`div`,{class:`contact-actions`,children:[i,h&&g(W,{of:{contact:h.contact_id}})]}),E&&!a&&g(`p`,{class:`small-text soft`,children:F(`notRouted`)}),g(M,{text:p.value||(y&&!a&&!E?x(y):``)})]}),g(Z,{title:F(`duplicates.title`),contacts:h?.duplicates??[],action:F(`merge.go`),onSelect:O?e=>u.value={merge:e}:null}),g(Z,{title:F(`members.title`),contacts:h?.members??[],action:F(`members.split`),disabled:f.value,onSelect:O?t=>void m(()=>e.split(t.contact_id)):null}),g(dt,{contact:e,session:t?.session,selected:o,onOpen:c}),g(on,{contact:e,readOnly:a}),g(ln,{contact:e,conversation:t,open:u.value,onChange:e=>u.value=e})]})}
function ln({contact:e,conversation:t,open:n,onChange:r}){let{value:i}=e.profile.data
,a=()=>r(null)
;if(!n||!i)return null;if(n===`edit`)return g(B,{contact:e,profile:i,onClose:a});if(typeof n==`object`)return g(H,{contact:e,profile:i,other:n.merge,onClose:a});let o=async({contact_id:e})=>{t&&await U(t.session,e),t?.onLinked?.(e),a()
}
,s=n===`link`
;return g(V,{title:F(s?`link.title`:`merge.find`),hint:s?F(`link.hint`):``,action:F(s?`link.go`:`merge.next`),except:i.contact_id,onSelect:s?o:async e=>r({merge:e}),onClose:a})}
var un=250
,$={contacts:[],error:``,isDone:!1}
;function dn(e,t=null){let n=e.trim()
,r=v({q:``,...$})
;return A(()=>{if(n.length<2)return;let e=!0
,t=setTimeout(async()=>{let t=await c(`GET /v1/contacts`,{query:{q:n}}).then(({contacts:e})=>({contacts:e,error:``}),e=>({contacts:[],error:x(e)}))
;e&&(r.value={q:n,...t,isDone:!0})
},un)
;return()=>{e=!1,clearTimeout(t)
}},[n,t]),r.value.q===n?r.value:$}
export{Y as a,G as c,nt as d,z as f,q as i,W as l,Q as n,ot as o,J as r,at as s,dn as t,U as u};