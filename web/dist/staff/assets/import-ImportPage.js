import{Et as e,Fr as t,Gr as n,Ir as r,Jn as i,Kr as a,Lr as o,Tn as s,Tt as c,Ut as l,Vr as u,Zr as d,_t as f,a as p,dt as m,er as h,fr as g,gr as _,lr as v,ni as y,o as b,pr as x,qr as S,ti as C,yr as w}from"./shared.js";import{k as T,lt as E,w as D}from"./words.js";import{t as O}from"./Notice.js";import{t as k}from"./Sheet.js";import"./NewEntry.js";var A={kind:`What to import`,"kind.agents":`Agents`,"kind.contacts":`Contacts`,"kind.responses":`Standard responses`,intro:`An import adds and updates entries. It deletes none, and an empty cell changes nothing. You see a preview first.`,file:`CSV or Excel file`,sheet:`Sheet`,"file.hint":`up to 10 MB and 50,000 rows`,"file.tooLarge":`The file is larger than 10 MB. Split it into several files.`,"file.unreadable":`The file cannot be read. Choose it again.`,template:`Download a template`,reading:`Reading the file…`,format:`Format`,"format.found":`The header is in row {row}. Separator: {separator}`,"format.header":`The header is in row {row}.`,"format.tab":`tab`,encoding:`Encoding`,"encoding.guessed":`This file does not say how it is encoded. If these values look wrong, select another encoding.`,"encoding.samples":`Sample values:`,unit:`Unit of new entries without one`,passwords:`Passwords`,"passwords.temporary":`Temporary passwords for new agents`,"passwords.single_sign_on":`None; new agents use single sign-on`,"passwords.reset":`Also replace unused temporary passwords`,columns:`Columns`,"columns.ignored":{one:`{count} column is ignored.`,other:`{count} columns are ignored.`},column:`Column`,"column.header":`Header`,"column.sample":`First value`,"column.field":`Import as`,"column.fieldOf":`Import column {letter} as`,"column.ignore":`Ignore`,preview:`Preview`,"preview.empty":`No rows to show.`,show:`Show`,"show.all":`All rows`,row:`Row`,status:`Status`,"status.new":`New`,"status.changed":`Changed`,"status.unchanged":`Unchanged`,"status.invalid":`Invalid`,counts:`{new} new, {changed} changed, {unchanged} unchanged, {invalid} invalid`,changes:`Changes: {fields}`,"problem.column":`Column {letter} ({field}):`,"problem.letter":`Column {letter}:`,"pages.position":`{from}–{to} of {count}`,"pages.previous":`Previous`,"pages.next":`Next`,skip:{one:`Skip the invalid row`,other:`Skip the {count} invalid rows`},"skip.needed":`Correct the invalid rows and choose the file again, or skip them.`,apply:{one:`Import {count} row`,other:`Import {count} rows`},progress:`Importing… {done} of {count} rows`,"progress.retrying":`The server is not responding. Retrying; keep this page open.`,outdated:`Somebody has made a change since the preview. Check the new preview, and import again.`,done:{one:`{count} row was imported.`,other:`{count} rows were imported.`},"done.version":`They are in version {version}.`,"done.rejected":`Rows that were not imported`,"done.passwords":{one:`{count} agent has a temporary password. Download it now; it is not shown again.`,other:`{count} agents have temporary passwords. Download them now; they are not shown again.`},"done.download":`Download the passwords`,again:`Import another file`,"field.name":`Name`,"field.nick":`Display name`,"field.units":`Units`,"field.unit":`Unit`,"field.roles":`Roles`,"field.queues":`Queues`,"field.capacity":`Capacity`,"field.skills":`Skills`,"field.resume_allowance":`Resume allowance`,"field.password":`Password`,"field.role.":`Role: {name}`,"field.queue.":`Queue: {name}`,"field.skill.":`Skill: {name}`,"field.customer":`Customer number`,"field.email":`Email`,"field.phone":`Phone`,"field.mobile":`Mobile`,"field.first_name":`First name`,"field.last_name":`Last name`,"field.middle_name":`Middle name`,"field.display_name":`Display name`,"field.company":`Company`,"field.status":`Status`,"field.suspended":`Suspended`,"field.teams":`Teams`,"field.email.":`Email {name}`,"field.phone.":`Phone {name}`,"field.attribute.":`Attribute: {name}`,"field.shortcut":`Shortcut`,"field.category":`Category`,"field.text":`Text`,"field.text.":`Text ({name})`,"cause.required":`{message}`,"cause.scientific_notation":`{message}`,"cause.decimal_number":`{message}`,"cause.formula_error":`{message}`,"cause.wrong_encoding":`{message}`,"cause.lost_characters":`{message}`,"cause.not_a_number":`{message}`,"cause.not_a_boolean":`{message}`,"cause.not_a_skill":`{message}`,"cause.line_break":`{message}`,"cause.extra_cells":`{message}`,"cause.stray_quote":`{message}`,"cause.not_data":`{message}`,"cause.duplicate":`{message}`,"cause.several_contacts":`{message}`,"cause.unknown_name":`{message}`,"cause.invalid":`{message}`}
,j=r(A,{de:()=>t(()=>import(`./import-de.js`),[],import.meta.url)})
,M=e=>e in A
;function N(e){let t=e.indexOf(`.`)+1
,n=`field.${t?e.slice(0,t):e}`
;return M(n)?j(n,{name:e.slice(t)}):e}
var P={agents:{name:`ann.lee`,nick:`Ann`,units:``,roles:`agent`,queues:``,capacity:`3`,skills:``},contacts:{customer:`C-1001`,email:`ann.lee@example.com`,phone:`+44 20 7946 0018`,first_name:`Ann`,last_name:`Lee`},responses:{name:`greeting`,shortcut:`hi`,category:`general`,"text.en":`Hello!`,"text.de":`Guten Tag!`}}
,F=e=>!(D.value&&/^units?$/.test(e))
,I=[[`utf-8`,`UTF-8`],[`windows-1252`,`Windows-1252 (ä, é, ñ)`],[`macintosh`,`Macintosh (ä, é, ñ)`],[`ibm850`,`MS-DOS 850 (ä, é, ñ)`],[`windows-1250`,`Windows-1250 (č, ł, ő)`],[`windows-1257`,`Windows-1257 (ā, ė, ų)`],[`windows-1254`,`Windows-1254 (ğ, ı, ş)`],[`windows-1251`,`Windows-1251 (Кириллица)`],[`windows-1253`,`Windows-1253 (Ελληνικά)`],[`windows-1255`,`Windows-1255 (עברית)`],[`windows-1256`,`Windows-1256 (العربية)`],[`windows-1258`,`Windows-1258 (Tiếng Việt)`],[`windows-874`,`Windows-874 (ไทย)`],[`shift_jis`,`Shift JIS (日本語)`],[`gbk`,`GBK (简体中文)`],[`big5`,`Big5 (繁體中文)`],[`euc-kr`,`EUC-KR (한국어)`],[`utf-16le`,`UTF-16 LE`],[`utf-16be`,`UTF-16 BE`]]
,L=[`temporary`,`single_sign_on`,`reset`]
;function R({job:t,preview:n}){let r=t.choices.value
,i=L.filter(e=>e!==`single_sign_on`||n.single_sign_on)
,a=n.sheet===void 0
,c=n.separator===`	`?j(`format.tab`):`"${n.separator}"`
;return s(`section`,{"aria-labelledby":`import-format`,children:[s(`h2`,{id:`import-format`,children:j(`format`)}),s(`p`,{class:`soft`,children:j(a?`format.found`:`format.header`,{row:n.header_row,separator:c})}),s(`div`,{class:`admin-toolbar`,children:[a&&s(e,{label:j(`encoding`),choices:I.map(([e,t])=>({value:e,label:t})),value:t.isReading.value?r.encoding??n.encoding:n.encoding,onChange:e=>t.choose({encoding:e.currentTarget.value})}),t.kind!==`responses`&&n.units.length>1&&s(e,{label:j(`unit`),choices:n.units.map(e=>({value:e,label:e})),value:r.unit??n.unit,onChange:e=>t.choose({unit:e.currentTarget.value})}),t.kind===`agents`&&s(e,{label:j(`passwords`),choices:i.map(e=>({value:e,label:j(`passwords.${e}`)})),value:r.passwords,onChange:e=>t.choose({passwords:e.currentTarget.value})})]}),a&&n.samples.length>0&&s(O,{kind:n.encoding_guessed?`warning`:`info`,children:[n.encoding_guessed&&s(`p`,{children:j(`encoding.guessed`)}),s(`p`,{children:[j(`encoding.samples`),` `,s(`b`,{children:n.samples.map(o).join(` · `)})]})]})]})}
function z({header:e,field:t},{fields:n,columns:r}){let i=[...e.replace(/^attribute?[.:]/i,``)].slice(0,64).join(``).trim()
,a=e=>{if(e===`attribute.`)return i;if(e===`email.`||e===`phone.`){let n=r.map(t=>t.field?.startsWith(e)?Number(t.field.slice(e.length)):1)
;return t?.startsWith(e)?``:String(Math.max(...n)+1)}let n=i.toLowerCase()
;return(e===`text.`?/^[a-z]{2,3}(-[a-z0-9]+)*$/:/^[a-z0-9-]+$/).test(n)?n:``}
,o=n.filter(F).map(e=>e.endsWith(`.`)?a(e)&&e+a(e):e)
;return[...new Set([...o,t??``])].filter(Boolean)}
function B({job:e,preview:t}){let{columns:n}=e.choices.value
,r=t.columns.some(({sample:e})=>e)
,i=t.columns.filter(({sample:e})=>e||!r||t.errors.length>0)
,a=i.filter(({field:e})=>!e).length
;return s(`section`,{"aria-labelledby":`import-columns`,children:[s(`h2`,{id:`import-columns`,children:j(`columns`)}),a>0&&s(O,{kind:`warning`,children:j(`columns.ignored`,{count:a})}),s(`table`,{class:`admin-table import-columns`,children:[s(`thead`,{children:s(`tr`,{children:[s(`th`,{scope:`col`,children:j(`column`)}),s(`th`,{scope:`col`,children:j(`column.header`)}),s(`th`,{scope:`col`,children:j(`column.sample`)}),s(`th`,{scope:`col`,children:j(`column.field`)})]})}),s(`tbody`,{children:i.map(r=>s(`tr`,{children:[s(`th`,{scope:`row`,children:r.letter}),s(`td`,{children:o(r.header)}),s(`td`,{class:`soft`,children:o(r.sample)}),s(`td`,{children:s(`select`,{class:`field`,"aria-label":j(`column.fieldOf`,{letter:r.letter}),value:n[r.letter]??r.field??``,onChange:t=>e.choose({columns:{...n,[r.letter]:t.currentTarget.value}}),children:[s(`option`,{value:``,children:j(`column.ignore`)}),z(r,t).map(e=>s(`option`,{value:e,children:N(e)},e))]})})]},r.letter))})]})]})}
var V=[`agents`,`contacts`,`responses`]
,H=10<<20
,U=500
,W=3e5
,G=class{constructor(e){this.choices=S({passwords:`temporary`,columns:{}}),this.preview=S(null),this.sheets=S([]),this.isReading=S(!1),this.skipsInvalid=S(!1),this.error=S(``),this.progress=S(null),this.isRetrying=S(!1),this.result=S(null),this.hasSavedPasswords=S(!1),this.rows=n(()=>this.preview.value?.rows.filter(({status:e})=>e===`new`||e===`changed`)??[]),this.isBlocked=n(()=>(this.preview.value?.counts.invalid??0)>0&&!this.skipsInvalid.value),this.isUnfinished=n(()=>this.progress.value!==null||!!this.result.value?.passwords.length&&!this.hasSavedPasswords.value),this.file=null,this.generation=0,this.key=_(),this.kind=e
}
async open(e){this.generation+=1,this.preview.value=null,this.sheets.value=[],this.isReading.value=!1,this.choices.value={passwords:this.choices.peek().passwords,columns:{}};
let t=e.size>H
,n=t?null:await e.arrayBuffer().catch(()=>null)
;if(this.file=n&&new Blob([n],{type:`application/octet-stream`}),this.file)return this.read();this.error.value=j(t?`file.tooLarge`:`file.unreadable`)
}
choose(e){return this.choices.value={...this.choices.peek(),...e},this.read()}
async read(){this.generation+=1;
let{generation:e,kind:t,file:n}=this
;if(!n)return;let{columns:r,...i}=this.choices.peek()
,a=Object.entries(r).map(([e,t])=>[`column.${e}`,t||` `])
,o={...i,...Object.fromEntries(a)}
;this.isReading.value=!0,this.error.value=``;
let s={token:h.peek()?.token??``,path:{kind:t},query:o,file:n,timeoutMs:W}
,c=await v(`POST /v1/admin/import/{kind}/preview`,s).catch(t=>(e===this.generation&&(this.error.value=q(t)),null))
;e===this.generation&&(this.preview.value=c?K(t,c):null,c&&(this.sheets.value=this.preview.value?.sheets??[]),this.isReading.value=!1,this.skipsInvalid.value=!1,this.key=_())
}
async apply(){let e=this.preview.peek()
;if(e&&this.progress.peek()===null){this.error.value=``;
try{let t=await this.send(e.version)
;this.result.value=t,this.kind===`agents`&&t.version&&T(t.version)
}catch(e){let t=e instanceof g&&e.code===`version_conflict`
;t&&await this.read(),this.error.value=t?j(`outdated`):q(e)
}finally{this.progress.value=null,this.isRetrying.value=!1
}}}
async send(e){let t=this.rows.peek().map(({row:e,values:t})=>({row:e,values:t}))
,n=this.kind===`contacts`?U:t.length
,r={imported:0,rejected:[],passwords:[]}
;for(let a=0
;a<t.length;a+=n){this.progress.value=a;
let o={path:{kind:this.kind},header:{"If-Match":String(e),"Idempotency-Key":`${this.key}-${a}`},body:{rows:t.slice(a,a+n),passwords:this.choices.peek().passwords},timeoutMs:W}
,s=await x(()=>i(`POST /v1/admin/import/{kind}/apply`,o),()=>this.isRetrying.value=!0)
;this.isRetrying.value=!1,r={...s,imported:r.imported+s.imported,rejected:[...r.rejected,...s.rejected]}
}return r}
}
;function K(e,t){if(e!==`agents`)return t;let n=t.rows.map(e=>e.status===`new`?{...e,values:{capacity:`3`,...e.values}}:e)
;return{...t,rows:n}}
var q=e=>e instanceof g&&!e.retryable&&e.status!==401?f(e.message):m(e)
,J=50
;function Y({column:e,field:t,cause:n,value:r,message:i}){let a=t?N(t):``
;return`${e?j(a?`problem.column`:`problem.letter`,{letter:e,field:a}):a&&`${a}:`} ${j(`cause.${n}`,{value:r,message:w(f(i))})}`.trim()}
function X({rows:e,order:t,label:n}){let r=u(0)
,i=Math.min(r.value,Math.max(0,Math.ceil(e.length/J)-1))*J
,a=e.slice(i,i+J)
,o=[...new Set([...t,...a.flatMap(({values:e})=>Object.keys(e)).filter(F)])]
,l=e=>r.value=Math.max(0,i/J+e)
;return e.length===0?s(`p`,{class:`soft`,children:j(`preview.empty`)}):s(y,{children:[s(`section`,{class:`import-rows`,tabIndex:0,"aria-label":n,children:s(`table`,{class:`admin-table`,children:[s(`thead`,{children:s(`tr`,{children:[s(`th`,{scope:`col`,children:j(`row`)}),s(`th`,{scope:`col`,children:j(`status`)}),o.map(e=>s(`th`,{scope:`col`,children:N(e)},e))]})}),s(`tbody`,{children:a.map(({row:e,status:t,values:n,changed:r,problems:i})=>s(`tr`,{class:t,children:[s(`th`,{scope:`row`,children:e}),s(`td`,{class:`import-status`,children:[s(`b`,{children:j(`status.${t}`)}),t===`changed`&&s(`p`,{class:`soft`,children:j(`changes`,{fields:r.map(N).join(`, `)})}),i.map(e=>s(`p`,{children:Y(e)},Y(e)))]}),o.map(e=>s(`td`,{children:s(`bdi`,{children:/^(email|phone|mobile)/.test(e)?n[e]?.replaceAll(` ::: `,`, `):n[e]})},e))]},e))})]})}),e.length>J&&s(`div`,{class:`import-pages`,children:[s(c,{small:!0,"aria-disabled":i===0,onClick:()=>l(-1),children:j(`pages.previous`)}),s(`span`,{role:`status`,children:j(`pages.position`,{from:i+1,to:i+a.length,count:e.length})}),s(c,{small:!0,"aria-disabled":i+J>=e.length,onClick:()=>l(1),children:j(`pages.next`)})]})]})}
var Z=[`new`,`changed`,`unchanged`,`invalid`]
,Q=S(new G(`agents`))
,$=h.peek()?.agent
;a(()=>{let e=h.value?.agent??$
;e!==$&&(Q.value=new G(`agents`)),$=e
}),addEventListener(`beforeunload`,e=>Q.peek().isUnfinished.peek()&&e.preventDefault());
function ee(){let e=Q.value
,[t,n]=[e.preview.value,e.result.value]
;return s(k,{title:E(`page.import`),class:`import`,children:n?s(ie,{job:e,result:n}):s(y,{children:[s(`fieldset`,{disabled:e.progress.value!==null,children:[s(te,{job:e}),t&&s(R,{job:e,preview:t}),t&&s(B,{job:e,preview:t})]}),t&&s(ne,{job:e,preview:t}),e.error.value&&s(O,{kind:`error`,children:e.error.value}),t&&t.errors.length===0&&s(re,{job:e,invalid:t.counts.invalid})]})})}
function te({job:t}){let n=Object.fromEntries(Object.entries(P[t.kind]).filter(([e])=>F(e)))
,r=t.preview.value?.counts
;return s(`section`,{children:[s(`p`,{children:j(`intro`)}),s(`div`,{class:`admin-toolbar`,children:[s(e,{label:j(`kind`),choices:V.map(e=>({value:e,label:j(`kind.${e}`)})),value:t.kind,onChange:e=>Q.value=new G(e.currentTarget.value)}),s(e,{type:`file`,label:j(`file`),hint:j(`file.hint`),onClick:e=>e.currentTarget.value=``,onChange:({currentTarget:{files:e}})=>e?.[0]&&t.open(e[0])},t.kind),t.sheets.value.length>1&&s(e,{label:j(`sheet`),choices:t.sheets.value.map(e=>({value:e,label:e})),value:t.choices.value.sheet??t.preview.value?.sheet??``,onChange:e=>t.choose({sheet:e.currentTarget.value,columns:{}})}),s(c,{icon:l,onClick:()=>p(`${t.kind}.csv`,[Object.keys(n).map(N),Object.values(n)]),children:j(`template`)})]}),s(`p`,{role:`status`,class:`import-counts`,children:t.isReading.value?j(`reading`):r&&j(`counts`,r)})]})}
function ne({job:t,preview:n}){let r=u(null)
,i=r.value??(n.counts.invalid>0?`invalid`:``)
;return s(`section`,{"aria-labelledby":`import-preview`,"aria-busy":t.isReading.value,children:[s(`h2`,{id:`import-preview`,children:j(`preview`)}),n.errors.map(e=>s(O,{kind:`error`,children:w(f(e))},e)),n.warnings.map(e=>s(O,{kind:`warning`,children:w(f(e))},e)),s(`div`,{class:`admin-toolbar`,children:s(e,{label:j(`show`),emptyLabel:`${j(`show.all`)} (${n.rows.length})`,choices:Z.map(e=>({value:e,label:`${j(`status.${e}`)} (${n.counts[e]})`})),value:i,onChange:e=>r.value=e.currentTarget.value})}),s(X,{label:j(`kind.${t.kind}`),rows:i?n.rows.filter(({status:e})=>e===i):n.rows,order:n.columns.flatMap(({field:e,sample:t})=>e&&t?e:[])},i)]})}
function re({job:e,invalid:t}){let[n,r]=[e.progress.value,e.rows.value.length]
;return n===null?s(`section`,{children:[t>0&&s(`label`,{class:`import-skip`,children:[s(`input`,{type:`checkbox`,checked:e.skipsInvalid.value,onChange:t=>e.skipsInvalid.value=t.currentTarget.checked}),j(`skip`,{count:t})]}),s(`div`,{class:`import-pages`,children:[s(c,{primary:!0,disabled:r===0||e.isBlocked.value||e.isReading.value,onClick:()=>e.apply(),children:j(`apply`,{count:r})}),e.isBlocked.value&&s(`span`,{class:`soft`,children:j(`skip.needed`)})]})]}):s(`section`,{children:[s(`progress`,{"aria-labelledby":`import-progress`,max:r,...e.kind===`contacts`?{value:n}:{}}),s(`p`,{id:`import-progress`,role:`status`,children:e.isRetrying.value?j(`progress.retrying`):j(`progress`,{done:n,count:r})})]})}
function ie({job:e,result:t}){let{imported:n,version:r,passwords:i,rejected:a}=t
,o=d(null)
;return C(()=>o.current?.focus(),[]),s(`section`,{children:[s(`h2`,{ref:o,tabIndex:-1,children:j(`done`,{count:n})}),r!==void 0&&s(`p`,{children:j(`done.version`,{version:String(r)})}),i.length>0&&s(O,{kind:`warning`,children:j(`done.passwords`,{count:i.length})}),a.length>0&&s(`h3`,{children:j(`done.rejected`)}),a.length>0&&s(X,{rows:a,order:[],label:j(`done.rejected`)}),s(`div`,{class:`admin-toolbar`,children:[i.length>0&&s(c,{primary:!0,icon:l,onClick:()=>{b(i),e.hasSavedPasswords.value=!0
},children:j(`done.download`)}),s(c,{disabled:e.isUnfinished.value,onClick:()=>Q.value=new G(e.kind),children:j(`again`)})]})]})}
export{ee as default};