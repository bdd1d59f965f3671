import{Br as $,Fr as e,Gr as t,Ir as r,It as i,Jn as a,Kr as o,Pr as y,Vn as c,Wr as l,Xr as u,cr as d,dr as f,ei as p,fr as m,hr as h,lt as g,o as _,rt as v,s,ti as b,vr as x,vt as S,yn as C,yt as D}from"./shared.js";import{O,ut as E,w}from"./words.js";import{t as T}from"./Notice.js";import{t as k}from"./PagePane.js";import"./NewEntry.js";var A={kind:`What to import`,"kind.agents":`Agents`,"kind.contacts":`Contacts`,"kind.responses":`Standard responses`,intro:`An import adds and updates entries. It deletes none, and an empty cell changes nothing. You see a preview first.`,file:`CSV or Excel file`,sheet:`Sheet`,"file.hint":`up to 10 MB and 50,000 rows`,"file.tooLarge":`The file is larger than 10 MB. Split it into several files.`,"file.unreadable":`The file cannot be read. Choose it again.`,template:`Download a template`,reading:`Reading the file…`,format:`Format`,"format.found":`The header is in row {row}. Separator: {separator}`,"format.header":`The header is in row {row}.`,"format.tab":`tab`,encoding:`Encoding`,"encoding.guessed":`This file does not say how it is encoded. If these values look wrong, select another encoding.`,"encoding.samples":`Sample values:`,unit:`Unit of new entries without one`,passwords:`Passwords`,"passwords.temporary":`Temporary passwords for new agents`,"passwords.single_sign_on":`None; new agents use single sign-on`,"passwords.reset":`Also replace unused temporary passwords`,columns:`Columns`,"columns.ignored":{one:`{count} column is ignored.`,other:`{count} columns are ignored.`},column:`Column`,"column.header":`Header`,"column.sample":`First value`,"column.field":`Import as`,"column.fieldOf":`Import column {letter} as`,"column.ignore":`Ignore`,preview:`Preview`,"preview.empty":`No rows to show.`,show:`Show`,"show.all":`All rows`,row:`Row`,status:`Status`,"status.new":`New`,"status.changed":`Changed`,"status.unchanged":`Unchanged`,"status.invalid":`Invalid`,counts:`{new} new, {changed} changed, {unchanged} unchanged, {invalid} invalid`,changes:`Changes: {fields}`,"problem.column":`Column {letter} ({field}):`,"problem.letter":`Column {letter}:`,"pages.position":`{from}–{to} of {count}`,"pages.previous":`Previous`,"pages.next":`Next`,skip:{one:`Skip the invalid row`,other:`Skip the {count} invalid rows`},"skip.needed":`Correct the invalid rows and choose the file again, or skip them.`,apply:{one:`Import {count} row`,other:`Import {count} rows`},progress:`Importing… {done} of {count} rows`,"progress.retrying":`The server is not responding. Retrying; keep this page open.`,outdated:`Somebody has made a change since the preview. Check the new preview, and import again.`,done:{one:`{count} row was imported.`,other:`{count} rows were imported.`},"done.version":`They are in version {version}.`,"done.rejected":`Rows that were not imported`,"done.passwords":{one:`{count} agent has a temporary password. Download it now; it is not shown again.`,other:`{count} agents have temporary passwords. Download them now; they are not shown again.`},"done.download":`Download the passwords`,again:`Import another file`,"field.name":`Name`,"field.nick":`Display name`,"field.units":`Units`,"field.unit":`Unit`,"field.roles":`Roles`,"field.queues":`Teams`,"field.capacity":`Capacity`,"field.skills":`Skills`,"field.resume_allowance":`Resume allowance`,"field.password":`Password`,"field.role.":`Role: {name}`,"field.queue.":`Team: {name}`,"field.skill.":`Skill: {name}`,"field.customer":`Customer number`,"field.email":`Email`,"field.phone":`Phone`,"field.mobile":`Mobile`,"field.first_name":`First name`,"field.last_name":`Last name`,"field.middle_name":`Middle name`,"field.display_name":`Display name`,"field.company":`Company`,"field.status":`Status`,"field.suspended":`Suspended`,"field.teams":`Teams or units of new agents`,"field.email.":`Email {name}`,"field.phone.":`Phone {name}`,"field.attribute.":`Attribute: {name}`,"field.add_tags":`Add tags`,"field.remove_tags":`Remove tags`,"field.assign_queue":`Assign to team`,"field.assign_agent":`Assign to agent`,"field.then":`Then (complete or snooze)`,"field.snooze_hours":`Snooze for hours`,"field.shortcut":`Shortcut`,"field.category":`Category`,"field.text":`Text`,"field.text.":`Text ({name})`,"cause.required":`{message}`,"cause.scientific_notation":`{message}`,"cause.decimal_number":`{message}`,"cause.formula_error":`{message}`,"cause.wrong_encoding":`{message}`,"cause.lost_characters":`{message}`,"cause.not_a_number":`{message}`,"cause.not_a_boolean":`{message}`,"cause.not_a_skill":`{message}`,"cause.line_break":`{message}`,"cause.extra_cells":`{message}`,"cause.stray_quote":`{message}`,"cause.not_data":`{message}`,"cause.duplicate":`{message}`,"cause.several_contacts":`{message}`,"cause.unknown_name":`{message}`,"cause.invalid":`{message}`}
,j=e(A,{de:()=>y(()=>import(`./import-de.js`),[],import.meta.url)})
,M=e=>e in A
;function N(e){let t=e.indexOf(`.`)+1
,n=`field.${t?e.slice(0,t):e}`
;return M(n)?j(n,{name:e.slice(t)}):e}
var P={agents:{name:`ann.lee`,nick:`Ann`,units:``,roles:`agent`,queues:``,capacity:`3`,skills:``},contacts:{customer:`C-1001`,email:`ann.lee@example.com`,phone:`+44 20 7946 0018`,first_name:`Ann`,last_name:`Lee`},responses:{name:`greeting`,shortcut:`hi`,category:`general`,"text.en":`Hello!`,"text.de":`Guten Tag!`}}
,F=e=>!(w.value&&/^units?$/.test(e))
,I=[[`utf-8`,`UTF-8`],[`windows-1252`,`Windows-1252 (ä, é, ñ)`],[`macintosh`,`Macintosh (ä, é, ñ)`],[`windows-1250`,`Windows-1250 (č, ł, ő)`],[`windows-1257`,`Windows-1257 (ā, ė, ų)`],[`windows-1254`,`Windows-1254 (ğ, ı, ş)`],[`windows-1251`,`Windows-1251 (Кириллица)`],[`windows-1253`,`Windows-1253 (Ελληνικά)`],[`windows-1255`,`Windows-1255 (עברית)`],[`windows-1256`,`Windows-1256 (العربية)`],[`windows-1258`,`Windows-1258 (Tiếng Việt)`],[`windows-874`,`Windows-874 (ไทย)`],[`shift_jis`,`Shift JIS (日本語)`],[`gbk`,`GBK (简体中文)`],[`big5`,`Big5 (繁體中文)`],[`euc-kr`,`EUC-KR (한국어)`],[`utf-16le`,`UTF-16 LE`],[`utf-16be`,`UTF-16 BE`]]
,L=[`temporary`,`single_sign_on`,`reset`]
;function R({job:e,preview:t}){let n=e.choices.value
,i=L.filter(e=>e!==`single_sign_on`||t.single_sign_on)
,a=t.sheet===void 0
,o=t.separator===`	`?j(`format.tab`):`"${t.separator}"`
;return C(`section`,{"aria-labelledby":`import-format`,children:[C(`h2`,{id:`import-format`,children:j(`format`)}),C(`p`,{class:`soft`,children:j(a?`format.found`:`format.header`,{row:t.header_row,separator:o})}),C(`div`,{class:`admin-toolbar`,children:[a&&C(D,{label:j(`encoding`),choices:I.map(([e,t])=>({value:e,label:t})),value:e.isReading.value?n.encoding??t.encoding:t.encoding,onChange:t=>e.choose({encoding:t.currentTarget.value})}),e.kind!==`responses`&&t.units.length>1&&C(D,{label:j(`unit`),choices:t.units.map(e=>({value:e,label:e})),value:n.unit??t.unit,onChange:t=>e.choose({unit:t.currentTarget.value})}),e.kind===`agents`&&C(D,{label:j(`passwords`),choices:i.map(e=>({value:e,label:j(`passwords.${e}`)})),value:n.passwords,onChange:t=>e.choose({passwords:t.currentTarget.value})})]}),a&&t.samples.length>0&&C(T,{kind:t.encoding_guessed?`warning`:`info`,children:[t.encoding_guessed&&C(`p`,{children:j(`encoding.guessed`)}),C(`p`,{children:[j(`encoding.samples`),` `,C(`b`,{children:t.samples.map(r).join(` · `)})]})]})]})}
function z({header:e,field:t},{fields:n,columns:r}){let i=[...e.replace(/^attribute?[.:]/i,``)].slice(0,64).join(``).trim()
,a=e=>{if(e===`attribute.`)return i;if(e===`email.`||e===`phone.`){let n=r.map(t=>t.field?.startsWith(e)?Number(t.field.slice(e.length)):1)
;return t?.startsWith(e)?``:String(Math.max(...n)+1)}let n=i.toLowerCase()
;return(e===`text.`?/^[a-z]{2,3}(-[a-z0-9]+)*$/:/^[a-z0-9-]+$/).test(n)?n:``}
,o=n.filter(F).map(e=>e.endsWith(`.`)?a(e)&&e+a(e):e)
;return[...new Set([...o,t??``])].filter(Boolean)}
function B({job:e,preview:t}){let{columns:n}=e.choices.value
,i=t.columns.some(({sample:e})=>e)
,a=t.columns.filter(({sample:e})=>e||!i||t.errors.length>0)
,o=a.filter(({field:e})=>!e).length
;return C(`section`,{"aria-labelledby":`import-columns`,children:[C(`h2`,{id:`import-columns`,children:j(`columns`)}),o>0&&C(T,{kind:`warning`,children:j(`columns.ignored`,{count:o})}),C(`table`,{class:`admin-table import-columns`,children:[C(`thead`,{children:C(`tr`,{children:[C(`th`,{scope:`col`,children:j(`column`)}),C(`th`,{scope:`col`,children:j(`column.header`)}),C(`th`,{scope:`col`,children:j(`column.sample`)}),C(`th`,{scope:`col`,children:j(`column.field`)})]})}),C(`tbody`,{children:a.map(i=>C(`tr`,{children:[C(`th`,{scope:`row`,children:i.letter}),C(`td`,{children:r(i.header)}),C(`td`,{class:`soft`,children:r(i.sample)}),C(`td`,{children:C(`select`,{class:`field`,"aria-label":j(`column.fieldOf`,{letter:i.letter}),value:n[i.letter]??i.field??``,onChange:t=>e.choose({columns:{...n,[i.letter]:t.currentTarget.value}}),children:[C(`option`,{value:``,children:j(`column.ignore`)}),z(i,t).map(e=>C(`option`,{value:e,children:N(e)},e))]})})]},i.letter))})]})]})}
var V=[`agents`,`contacts`,`responses`]
,H=10<<20
,U=500
,W=3e5
,G=class{constructor(e){this.choices=o({passwords:`temporary`,columns:{}}),this.preview=o(null),this.sheets=o([]),this.isReading=o(!1),this.skipsInvalid=o(!1),this.error=o(``),this.progress=o(null),this.isRetrying=o(!1),this.result=o(null),this.hasSavedPasswords=o(!1),this.rows=l(()=>this.preview.value?.rows.filter(({status:e})=>e===`new`||e===`changed`)??[]),this.isBlocked=l(()=>(this.preview.value?.counts.invalid??0)>0&&!this.skipsInvalid.value),this.isUnfinished=l(()=>this.progress.value!==null||!!this.result.value?.passwords.length&&!this.hasSavedPasswords.value),this.file=null,this.generation=0,this.idempotencyKey=h(),this.kind=e
}
async open(e){this.generation+=1,this.preview.value=null,this.sheets.value=[],this.isReading.value=!1,this.choices.value={passwords:this.choices.peek().passwords,columns:{}};
let t=e.size>H
,n=t?null:await e.arrayBuffer().catch(()=>null)
;if(this.file=n&&new Blob([n],{type:`application/octet-stream`}),this.file)return this.loadPreview();this.error.value=j(t?`file.tooLarge`:`file.unreadable`)
}
choose(e){return this.choices.value={...this.choices.peek(),...e},this.loadPreview()}
async loadPreview(){this.generation+=1;
let{generation:e,kind:t,file:n}=this
;if(!n)return;let{columns:r,...i}=this.choices.peek()
,o=Object.entries(r).map(([e,t])=>[`column.${e}`,t||` `])
,y={...i,...Object.fromEntries(o)}
;this.isReading.value=!0,this.error.value=``;
let c={token:a.peek()?.token??``,path:{kind:t},query:y,file:n,timeoutMs:W}
,l=await d(`POST /v1/admin/import/{kind}/preview`,c).catch(t=>(e===this.generation&&(this.error.value=K(t)),null))
;e===this.generation&&(this.preview.value=l?function(e,t){if(e!==`agents`)return t;let n=t.rows.map(e=>e.status===`new`?{...e,values:{capacity:`3`,...e.values}}:e)
;return{...t,rows:n}}(t,l):null,l&&(this.sheets.value=this.preview.value?.sheets??[]),this.isReading.value=!1,this.skipsInvalid.value=!1,this.idempotencyKey=h())
}
async apply(){let e=this.preview.peek()
;if(e&&this.progress.peek()===null){this.error.value=``;
try{let t=await this.send(e.version)
;this.result.value=t,this.kind===`agents`&&t.version&&O(t.version)
}catch(e){let t=e instanceof f&&e.code===`version_conflict`
;t&&await this.loadPreview(),this.error.value=t?j(`outdated`):K(e)
}finally{this.progress.value=null,this.isRetrying.value=!1
}}}
async send(e){let t=this.rows.peek().map(({row:e,values:t})=>({row:e,values:t}))
,n=this.kind===`contacts`?U:t.length
,r={imported:0,rejected:[],passwords:[]}
;for(let i=0
;i<t.length;i+=n){this.progress.value=i;
let a={path:{kind:this.kind},header:{"If-Match":String(e),"Idempotency-Key":`${this.idempotencyKey}-${i}`},body:{rows:t.slice(i,i+n),passwords:this.choices.peek().passwords},timeoutMs:W}
,o=await m(()=>c(`POST /v1/admin/import/{kind}/apply`,a),()=>this.isRetrying.value=!0)
;this.isRetrying.value=!1,r={...o,imported:r.imported+o.imported,rejected:[...r.rejected,...o.rejected]}
}return r}
}
,K=e=>e instanceof f&&!e.retryable&&e.status!==401?g(e.message):v(e)
,q=50
;function J({column:e,field:t,cause:n,value:r,message:i}){let a=t?N(t):``
;return`${e?j(a?`problem.column`:`problem.letter`,{letter:e,field:a}):a&&`${a}:`} ${j(`cause.${n}`,{value:r,message:x(g(i))})}`.trim()}
function Y({rows:e,order:t,label:n}){let r=$(0)
,i=Math.min(r.value,Math.max(0,Math.ceil(e.length/q)-1))*q
,a=e.slice(i,i+q)
,o=[...new Set([...t,...a.flatMap(({values:e})=>Object.keys(e)).filter(F)])]
,y=e=>r.value=Math.max(0,i/q+e)
;return e.length===0?C(`p`,{class:`soft`,children:j(`preview.empty`)}):C(b,{children:[C(`section`,{class:`import-rows`,tabIndex:0,"aria-label":n,children:C(`table`,{class:`admin-table`,children:[C(`thead`,{children:C(`tr`,{children:[C(`th`,{scope:`col`,children:j(`row`)}),C(`th`,{scope:`col`,children:j(`status`)}),o.map(e=>C(`th`,{scope:`col`,children:N(e)},e))]})}),C(`tbody`,{children:a.map(({row:e,status:t,values:n,changed:r,problems:i})=>C(`tr`,{class:t,children:[C(`th`,{scope:`row`,children:e}),C(`td`,{class:`import-status`,children:[C(`b`,{children:j(`status.${t}`)}),t===`changed`&&C(`p`,{class:`soft`,children:j(`changes`,{fields:r.map(N).join(`, `)})}),i.map(e=>C(`p`,{children:J(e)},J(e)))]}),o.map(e=>C(`td`,{children:C(`bdi`,{children:/^(email|phone|mobile)/.test(e)?n[e]?.replaceAll(` ::: `,`, `):n[e]})},e))]},e))})]})}),e.length>q&&C(`div`,{class:`import-pages`,children:[C(S,{small:!0,"aria-disabled":i===0,onClick:()=>y(-1),children:j(`pages.previous`)}),C(`span`,{role:`status`,children:j(`pages.position`,{from:i+1,to:i+a.length,count:e.length})}),C(S,{small:!0,"aria-disabled":i+q>=e.length,onClick:()=>y(1),children:j(`pages.next`)})]})]})}
var X=[`new`,`changed`,`unchanged`,`invalid`]
,Z=o(new G(`agents`))
,Q=a.peek()?.agent
;t(()=>{let e=a.value?.agent??Q
;e!==Q&&(Z.value=new G(`agents`)),Q=e
}),addEventListener(`beforeunload`,e=>Z.peek().isUnfinished.peek()&&e.preventDefault());
function n(){let e=Z.value
,[t,n]=[e.preview.value,e.result.value]
;return C(k,{title:E(`page.import`),class:`import`,children:n?C(re,{job:e,result:n}):C(b,{children:[C(`fieldset`,{disabled:e.progress.value!==null,children:[C(ee,{job:e}),t&&C(R,{job:e,preview:t}),t&&C(B,{job:e,preview:t})]}),t&&C(te,{job:e,preview:t}),e.error.value&&C(T,{kind:`error`,children:e.error.value}),t&&t.errors.length===0&&C(ne,{job:e,invalid:t.counts.invalid})]})})}
function ee({job:e}){let t=Object.fromEntries(Object.entries(P[e.kind]).filter(([e])=>F(e)))
,n=e.preview.value?.counts
;return C(`section`,{children:[C(`p`,{children:j(`intro`)}),C(`div`,{class:`admin-toolbar`,children:[C(D,{label:j(`kind`),choices:V.map(e=>({value:e,label:j(`kind.${e}`)})),value:e.kind,onChange:e=>Z.value=new G(e.currentTarget.value)}),C(D,{type:`file`,label:j(`file`),hint:j(`file.hint`),onClick:e=>e.currentTarget.value=``,onChange:({currentTarget:{files:t}})=>t?.[0]&&e.open(t[0])},e.kind),e.sheets.value.length>1&&C(D,{label:j(`sheet`),choices:e.sheets.value.map(e=>({value:e,label:e})),value:e.choices.value.sheet??e.preview.value?.sheet??``,onChange:t=>e.choose({sheet:t.currentTarget.value,columns:{}})}),C(S,{icon:i,onClick:()=>_(`${e.kind}.csv`,[Object.keys(t).map(N),Object.values(t)]),children:j(`template`)})]}),C(`p`,{role:`status`,class:`import-counts`,children:e.isReading.value?j(`reading`):n&&j(`counts`,n)})]})}
function te({job:e,preview:t}){let n=$(null)
,r=n.value??(t.counts.invalid>0?`invalid`:``)
;return C(`section`,{"aria-labelledby":`import-preview`,"aria-busy":e.isReading.value,children:[C(`h2`,{id:`import-preview`,children:j(`preview`)}),t.errors.map(e=>C(T,{kind:`error`,children:x(g(e))},e)),t.warnings.map(e=>C(T,{kind:`warning`,children:x(g(e))},e)),C(`div`,{class:`admin-toolbar`,children:C(D,{label:j(`show`),emptyLabel:`${j(`show.all`)} (${t.rows.length})`,choices:X.map(e=>({value:e,label:`${j(`status.${e}`)} (${t.counts[e]})`})),value:r,onChange:e=>n.value=e.currentTarget.value})}),C(Y,{label:j(`kind.${e.kind}`),rows:r?t.rows.filter(({status:e})=>e===r):t.rows,order:t.columns.flatMap(({field:e,sample:t})=>e&&t?e:[])},r)]})}
function ne({job:e,invalid:t}){let[n,r]=[e.progress.value,e.rows.value.length]
;return n===null?C(`section`,{children:[t>0&&C(`label`,{class:`import-skip`,children:[C(`input`,{type:`checkbox`,checked:e.skipsInvalid.value,onChange:t=>e.skipsInvalid.value=t.currentTarget.checked}),j(`skip`,{count:t})]}),C(`div`,{class:`import-pages`,children:[C(S,{primary:!0,disabled:r===0||e.isBlocked.value||e.isReading.value,onClick:()=>e.apply(),children:j(`apply`,{count:r})}),e.isBlocked.value&&C(`span`,{class:`soft`,children:j(`skip.needed`)})]})]}):C(`section`,{children:[C(`progress`,{"aria-labelledby":`import-progress`,max:r,...e.kind===`contacts`?{value:n}:{}}),C(`p`,{id:`import-progress`,role:`status`,children:e.isRetrying.value?j(`progress.retrying`):j(`progress`,{done:n,count:r})})]})}
function re({job:e,result:t}){let{imported:n,version:r,passwords:a,rejected:o}=t
,y=u(null)
;return p(()=>y.current?.focus(),[]),C(`section`,{children:[C(`h2`,{ref:y,tabIndex:-1,children:j(`done`,{count:n})}),r!==void 0&&C(`p`,{children:j(`done.version`,{version:String(r)})}),a.length>0&&C(T,{kind:`warning`,children:j(`done.passwords`,{count:a.length})}),o.length>0&&C(`h3`,{children:j(`done.rejected`)}),o.length>0&&C(Y,{rows:o,order:[],label:j(`done.rejected`)}),C(`div`,{class:`admin-toolbar`,children:[a.length>0&&C(S,{primary:!0,icon:i,onClick:()=>{s(a),e.hasSavedPasswords.value=!0
},children:j(`done.download`)}),C(S,{disabled:e.isUnfinished.value,onClick:()=>Z.value=new G(e.kind),children:j(`again`)})]})]})}
export{n as default};